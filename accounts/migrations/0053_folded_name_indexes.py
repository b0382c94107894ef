import accounts.models.name_words
from django.db import migrations, models

from common.indexes import AddOrReplaceIndex


class Migration(migrations.Migration):
    dependencies = [("accounts", "0052_folded_names")]

    operations = [
        AddOrReplaceIndex(
            model_name='user',
            index=models.Index(accounts.models.name_words.Bytewise(accounts.models.name_words.ShownName('folded_name', 'username')), models.F('id'), name='accounts_user_shown_name'),
        ),
        AddOrReplaceIndex(
            model_name='user',
            index=models.Index(condition=models.Q(('folded_from', models.F('display_name')), _negated=True), fields=['id'], name='accounts_user_unfolded'),
        ),
        AddOrReplaceIndex(
            model_name='user',
            index=accounts.models.name_words.WordIndex(accounts.models.name_words.Words(accounts.models.name_words.Names('username', 'folded_name')), name='accounts_user_folded_words'),
        ),
    ]
