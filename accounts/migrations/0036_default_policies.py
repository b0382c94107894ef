from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0035_index_of_follow_choices'),
    ]

    operations = [
        migrations.AddField(
            model_name='user',
            name='quote_policy',
            field=models.CharField(db_default='everyone', default='everyone', max_length=9),
        ),
        migrations.AddField(
            model_name='user',
            name='reply_policy',
            field=models.CharField(db_default='everyone', default='everyone', max_length=9),
        ),
    ]
