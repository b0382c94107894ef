from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('messaging', '0008_outbox_tweet_index'),
    ]

    operations = [
        migrations.AddIndex(
            model_name='outboxevent',
            index=models.Index(models.F('routing_key'), models.Func('body', output_field=models.TextField(), template='substr(%(expressions)s, 1, 25)'), condition=models.Q(('routing_key', 'link.previewed'), ('routing_key', 'staff.acted'), ('routing_key', 'user.registered'), ('routing_key', 'user.updated'), _connector='OR'), name='messaging_outbox_words'),
        ),
    ]
