from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('tweets', '0011_index_of_parts'),
    ]

    operations = [
        migrations.CreateModel(
            name='TweetMedia',
            fields=[
                ('media_id', models.BigIntegerField(primary_key=True, serialize=False)),
                ('tweet_id', models.BigIntegerField(db_index=True)),
            ],
        ),
        migrations.AddField(
            model_name='tweet',
            name='media',
            field=models.TextField(blank=True, db_default='', default=''),
        ),
    ]
