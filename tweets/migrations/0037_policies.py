from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('tweets', '0036_draft_references'),
    ]

    operations = [
        migrations.CreateModel(
            name='ClosedThread',
            fields=[
                ('id', models.BigIntegerField(primary_key=True, serialize=False)),
            ],
        ),
        migrations.AddField(
            model_name='tweet',
            name='quote_detached',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='tweet',
            name='quote_policy',
            field=models.CharField(db_default='everyone', default='everyone', max_length=9),
        ),
        migrations.AddField(
            model_name='tweet',
            name='reply_policy',
            field=models.CharField(db_default='everyone', default='everyone', max_length=9),
        ),
    ]
