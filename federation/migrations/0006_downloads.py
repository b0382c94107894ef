import django.db.models.deletion
import django.utils.timezone
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('federation', '0005_pruning'),
    ]

    operations = [
        migrations.CreateModel(
            name='Download',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('lane_id', models.BigIntegerField()),
                ('due_at', models.DateTimeField(default=django.utils.timezone.now)),
                ('num_failures', models.SmallIntegerField(default=0)),
                ('tweet_id', models.BigIntegerField(db_index=True)),
                ('actor', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='downloads', to='federation.actor')),
            ],
            options={
                'abstract': False,
                'indexes': [models.Index(fields=['lane_id', 'id'], name='federation_download_lane')],
            },
        ),
    ]
