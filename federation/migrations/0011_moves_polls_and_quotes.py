import django.db.models.deletion
import django.utils.timezone
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('federation', '0010_indexes_of_inboxes'),
    ]

    operations = [
        # Only the choices change.
        migrations.SeparateDatabaseAndState(state_operations=[
            migrations.AlterField(
                model_name='delivery',
                name='kind',
                field=models.CharField(choices=[('create', 'Create'), ('update', 'Update'), ('delete', 'Delete'), ('announce', 'Announce'), ('undo_announce', 'Undo Announce'), ('update_actor', 'Update Actor'), ('delete_actor', 'Delete Actor'), ('move', 'Move'), ('accept', 'Accept'), ('reject', 'Reject'), ('block', 'Block'), ('undo_block', 'Undo Block'), ('follow', 'Follow'), ('undo_follow', 'Undo Follow'), ('like', 'Like'), ('undo_like', 'Undo Like'), ('flag', 'Flag'), ('vote', 'Vote'), ('quote_request', 'Quote Request'), ('quote_verdict', 'Quote Verdict'), ('delete_stamp', 'Delete Stamp')], max_length=13),
            ),
            migrations.AlterField(
                model_name='failedattempt',
                name='kind',
                field=models.CharField(choices=[('create', 'Create'), ('update', 'Update'), ('delete', 'Delete'), ('announce', 'Announce'), ('undo_announce', 'Undo Announce'), ('update_actor', 'Update Actor'), ('delete_actor', 'Delete Actor'), ('move', 'Move'), ('accept', 'Accept'), ('reject', 'Reject'), ('block', 'Block'), ('undo_block', 'Undo Block'), ('follow', 'Follow'), ('undo_follow', 'Undo Follow'), ('like', 'Like'), ('undo_like', 'Undo Like'), ('flag', 'Flag'), ('vote', 'Vote'), ('quote_request', 'Quote Request'), ('quote_verdict', 'Quote Verdict'), ('delete_stamp', 'Delete Stamp')], max_length=13),
            ),
            migrations.AlterField(
                model_name='lane',
                name='job',
                field=models.CharField(choices=[('send', 'Send'), ('verify', 'Verify'), ('receive', 'Receive'), ('refresh', 'Refresh'), ('look_up', 'Look Up'), ('image', 'Image'), ('import', 'Import'), ('fill', 'Fill')], max_length=7),
            ),
        ]),
        migrations.CreateModel(
            name='PollUpdate',
            fields=[
                ('tweet_id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('due_at', models.DateTimeField(db_index=True)),
                ('has_new_votes', models.BooleanField()),
            ],
        ),
        migrations.AddField(
            model_name='actor',
            name='local_aliases',
            field=models.TextField(db_default='', default=''),
        ),
        migrations.AddField(
            model_name='actor',
            name='moved_to_uri',
            field=models.TextField(db_default='', default=''),
        ),
        migrations.CreateModel(
            name='Fill',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('lane_id', models.BigIntegerField()),
                ('due_at', models.DateTimeField(default=django.utils.timezone.now)),
                ('num_failures', models.SmallIntegerField(default=0)),
                ('subject_id', models.BigIntegerField(unique=True)),
                ('is_post', models.BooleanField()),
                ('has_news', models.BooleanField(default=False)),
            ],
            options={
                'abstract': False,
                'indexes': [models.Index(fields=['lane_id', 'id'], name='federation_fill_lane')],
            },
        ),
        migrations.CreateModel(
            name='Stamp',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('uri', models.TextField(db_index=True)),
                ('actor', models.ForeignKey(db_constraint=False, on_delete=django.db.models.deletion.CASCADE, related_name='stamps', to='federation.actor')),
            ],
        ),
    ]
