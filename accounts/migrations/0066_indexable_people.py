from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0065_emojis'),
        ('auth', '0012_alter_user_first_name_max_length'),
    ]

    operations = [
        migrations.RemoveIndex(
            model_name='user',
            name='accounts_user_hiding',
        ),
        migrations.AddIndex(
            model_name='user',
            index=models.Index(condition=models.Q(('handle', None), ('hides_from_search', True)), fields=['id'], name='accounts_user_hiding'),
        ),
        # A remote person is not `indexable` until the next fetch of their profile says so.
        migrations.RunSQL(
            'UPDATE accounts_user SET hides_from_search = TRUE WHERE handle IS NOT NULL',
            migrations.RunSQL.noop,
        ),
    ]
