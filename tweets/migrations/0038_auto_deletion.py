from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('tweets', '0037_policies'),
    ]

    operations = [
        migrations.CreateModel(
            name='AutoDeletion',
            fields=[
                ('user_id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('after_days', models.IntegerField()),
                ('keep_pinned', models.BooleanField(default=True)),
                ('keep_bookmarked', models.BooleanField(default=True)),
                ('keep_messages', models.BooleanField(default=True)),
                ('keep_imported', models.BooleanField(default=True)),
                ('keep_media', models.BooleanField(default=False)),
                ('keep_polls', models.BooleanField(default=False)),
                ('keep_reposts', models.BooleanField(default=False)),
                ('keep_from_likes', models.IntegerField(null=True)),
                ('starts_at', models.DateTimeField()),
                ('due_at', models.DateTimeField(db_index=True)),
                ('cursor', models.BigIntegerField(default=0)),
            ],
        ),
    ]
