from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('tweets', '0015_polls'),
    ]

    operations = [
        migrations.CreateModel(
            name='SensitiveMark',
            fields=[
                ('id', models.BigAutoField(primary_key=True, serialize=False)),
                ('tweet_id', models.BigIntegerField()),
                ('action_id', models.BigIntegerField()),
                ('was_sensitive', models.BooleanField()),
                ('is_lifted', models.BooleanField(default=False)),
            ],
            options={
                'constraints': [models.UniqueConstraint(fields=('tweet_id', 'action_id'), name='tweets_sensitive_once')],
            },
        ),
    ]
