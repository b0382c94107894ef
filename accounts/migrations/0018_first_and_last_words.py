from django.db import migrations, models
from django.db.models.functions import Lower

from accounts.models.name_words import FirstWord, LastWord
from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0017_filters_and_lists'),
    ]

    operations = [
        AddOrReplaceIndex(
            model_name='user',
            index=models.Index(Lower(FirstWord('display_name')), name='accounts_user_first_word'),
        ),
        AddOrReplaceIndex(
            model_name='user',
            index=models.Index(Lower(LastWord('display_name')), name='accounts_user_last_word'),
        ),
    ]
