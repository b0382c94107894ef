from itertools import batched

from django.apps.registry import Apps
from django.db import migrations
from django.db.backends.base.schema import BaseDatabaseSchemaEditor

import accounts.models.name_words
import accounts.models.profile_words
from accounts.models.profile_words import join_profile_words


def fill_words(apps: Apps, schema_editor: BaseDatabaseSchemaEditor) -> None:
    users = apps.get_model("accounts", "User").objects.using(schema_editor.connection.alias)
    members = users.filter(handle=None).exclude(bio="", location="", fields="")
    for ids in batched(members.values_list("id", flat=True), 500):
        profiles = users.filter(id__in=ids).values_list("id", "bio", "location", "fields")
        rows = [users.model(id=id, profile_words=join_profile_words(*texts)) for id, *texts in profiles]
        users.bulk_update(rows, ["profile_words"])


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0066_indexable_people'),
        ('auth', '0012_alter_user_first_name_max_length'),
    ]

    operations = [
        migrations.AddField(
            model_name='user',
            name='profile_words',
            field=accounts.models.profile_words.ProfileWordsField(blank=True, db_default='', default='', editable=False),
        ),
        migrations.AddIndex(
            model_name='user',
            index=accounts.models.name_words.WordIndex(accounts.models.name_words.Words('profile_words'), name='accounts_user_profile_words'),
        ),
        migrations.RunPython(fill_words, migrations.RunPython.noop),
    ]
