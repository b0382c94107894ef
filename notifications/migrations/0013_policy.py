from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('notifications', '0012_shared_endpoints'),
    ]

    operations = [
        migrations.CreateModel(
            name='AcceptedSender',
            fields=[
                ('id', models.BigAutoField(primary_key=True, serialize=False)),
                ('user_id', models.BigIntegerField()),
                ('actor_id', models.BigIntegerField(db_index=True)),
            ],
        ),
        migrations.CreateModel(
            name='Policy',
            fields=[
                ('user_id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('not_following', models.CharField(default='show', max_length=4)),
                ('not_followers', models.CharField(default='show', max_length=4)),
                ('new_accounts', models.CharField(default='show', max_length=4)),
                ('messages', models.CharField(default='show', max_length=4)),
                ('limited_accounts', models.CharField(default='show', max_length=4)),
            ],
            options={
                'verbose_name_plural': 'policies',
            },
        ),
        migrations.CreateModel(
            name='Request',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('user_id', models.BigIntegerField()),
                ('actor_id', models.BigIntegerField()),
                ('answer', models.CharField(blank=True, db_default='', max_length=7)),
            ],
        ),
        migrations.AddField(
            model_name='notification',
            name='held_state',
            field=models.SmallIntegerField(choices=[(0, 'Shown'), (1, 'Hidden'), (2, 'Dropped')], null=True),
        ),
        migrations.AddConstraint(
            model_name='acceptedsender',
            constraint=models.UniqueConstraint(fields=('user_id', 'actor_id'), name='notifications_sender_once'),
        ),
        migrations.AddIndex(
            model_name='request',
            index=models.Index(condition=models.Q(('answer', '')), fields=['user_id', '-id'], name='notifications_unanswered'),
        ),
        migrations.AddIndex(
            model_name='request',
            index=models.Index(condition=models.Q(('answer__gt', '')), fields=['user_id', 'id'], name='notifications_answered'),
        ),
        migrations.AddConstraint(
            model_name='request',
            constraint=models.UniqueConstraint(fields=('user_id', 'actor_id'), name='notifications_request_once'),
        ),
    ]
