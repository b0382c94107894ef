from django.db import migrations

from accounts.models.name_words import Names, WordIndex, Words
from common.indexes import AddIndexOnline


class Migration(migrations.Migration):

    atomic = False

    dependencies = [
        ('accounts', '0012_tag_names'),
    ]

    operations = [
        AddIndexOnline(
            model_name='user',
            index=WordIndex(Words(Names('username', 'display_name')), name='accounts_user_name_words'),
        ),
    ]
