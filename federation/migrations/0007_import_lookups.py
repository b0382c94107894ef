import django.utils.timezone
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('federation', '0006_downloads'),
    ]

    operations = [
        migrations.CreateModel(
            name='ImportLookup',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('lane_id', models.BigIntegerField()),
                ('due_at', models.DateTimeField(default=django.utils.timezone.now)),
                ('num_failures', models.SmallIntegerField(default=0)),
                ('user_id', models.BigIntegerField()),
                ('query', models.TextField()),
                ('host', models.TextField()),
                ('registered_domain', models.TextField(db_index=True)),
                ('handle', models.TextField(default='')),
                ('tweet_id', models.BigIntegerField(null=True)),
                ('failure', models.TextField(default='')),
            ],
            options={
                'abstract': False,
                'indexes': [models.Index(fields=['lane_id', 'id'], name='federation_importlookup_lane')],
                'constraints': [models.UniqueConstraint(fields=('user_id', 'query'), name='federation_import_once')],
            },
        ),
    ]
