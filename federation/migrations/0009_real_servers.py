import django.utils.timezone
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('federation', '0008_barred_actors'),
    ]

    operations = [
        migrations.CreateModel(
            name='FailedAttempt',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('host', models.TextField(db_index=True)),
                ('inbox', models.TextField()),
                ('kind', models.CharField(choices=[('create', 'Create'), ('update', 'Update'), ('delete', 'Delete'), ('announce', 'Announce'), ('undo_announce', 'Undo Announce'), ('update_actor', 'Update Actor'), ('delete_actor', 'Delete Actor'), ('accept', 'Accept'), ('reject', 'Reject'), ('block', 'Block'), ('undo_block', 'Undo Block'), ('follow', 'Follow'), ('undo_follow', 'Undo Follow'), ('like', 'Like'), ('undo_like', 'Undo Like'), ('flag', 'Flag')], max_length=13)),
                ('error', models.TextField()),
                ('outcome', models.CharField(choices=[('retried', 'Queued for another try'), ('moved', "Sent to another person's inbox"), ('kept', 'Kept, and tried once a day'), ('refused', 'Dropped')], max_length=7)),
                ('at', models.DateTimeField(db_index=True, default=django.utils.timezone.now)),
            ],
        ),
        migrations.CreateModel(
            name='FailingInbox',
            fields=[
                ('url', models.TextField(primary_key=True, serialize=False)),
                ('host', models.TextField(db_index=True)),
                ('num_failures', models.IntegerField(default=0)),
                ('paused_until', models.DateTimeField(null=True)),
                ('firm_until', models.DateTimeField()),
            ],
        ),
        migrations.AddField(
            model_name='actor',
            name='inbox_host',
            field=models.TextField(db_default='', default=''),
        ),
        migrations.AddField(
            model_name='actor',
            name='is_group',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='actor',
            name='own_inbox',
            field=models.TextField(db_default='', default=''),
        ),
        migrations.AddField(
            model_name='delivery',
            name='is_for_host',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='delivery',
            name='refused_inboxes',
            field=models.TextField(db_default='', default=''),
        ),
        migrations.AddField(
            model_name='delivery',
            name='waits_for',
            field=models.CharField(choices=[('pause', 'Pause'), ('refusal', 'Refusal'), ('rule', 'Rule'), ('confirmation', 'Confirmation')], db_default='', default='', max_length=12),
        ),
        migrations.AddField(
            model_name='delivery',
            name='waits_until',
            field=models.DateTimeField(null=True),
        ),
        migrations.AddField(
            model_name='host',
            name='firm_until',
            field=models.DateTimeField(null=True),
        ),
        migrations.AddField(
            model_name='host',
            name='num_failing_inboxes',
            field=models.IntegerField(db_default=0, default=0),
        ),
        migrations.AddField(
            model_name='incoming',
            name='signed_at',
            field=models.DateTimeField(null=True),
        ),
        migrations.AddField(
            model_name='unverified',
            name='signed_at',
            field=models.DateTimeField(null=True),
        ),
        migrations.AddField(
            model_name='keyfetch',
            name='num_failures',
            field=models.IntegerField(db_default=0, default=0),
        ),
        migrations.AddField(
            model_name='unverified',
            name='fetched',
            field=models.JSONField(null=True),
        ),
        migrations.AddField(
            model_name="receivedactivity",
            name="is_restricted",
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='receivedactivity',
            name='num_requests',
            field=models.SmallIntegerField(db_default=1, default=1),
        ),
        migrations.AddField(
            model_name='receivedactivity',
            name='signed_at',
            field=models.DateTimeField(null=True),
        ),
        migrations.AddField(
            model_name='receivedactivity',
            name='undo_signed_at',
            field=models.DateTimeField(null=True),
        ),
        migrations.AddField(
            model_name='incoming',
            name='num_places',
            field=models.SmallIntegerField(db_default=1, default=1),
        ),
        migrations.AddField(
            model_name='unverified',
            name='num_places',
            field=models.SmallIntegerField(db_default=1, default=1),
        ),
    ]
