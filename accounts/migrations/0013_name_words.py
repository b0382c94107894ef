from django.db import migrations

from accounts.models.name_words import Names, WordIndex, Words
from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0012_tag_names'),
    ]

    operations = [
        AddOrReplaceIndex(
            model_name='user',
            index=WordIndex(Words(Names('username', 'display_name')), name='accounts_user_name_words'),
        ),
    ]
