"""The expected results of each permission rule. The tests fail for a rule without its rows."""

# Each rule's result for the given facts: `allowed`, or the code of its error.
RULES = """
accounts.register            registration=open                        allowed
accounts.register            registration=approval                    allowed
accounts.register            registration=closed                      forbidden
accounts.register            registration=closed is_invited=yes       allowed
accounts.reset_password      has_trusted_email=yes is_unused=no is_members_only=yes  allowed
accounts.reset_password      has_trusted_email=no is_unused=yes is_members_only=no   allowed
accounts.reset_password      has_trusted_email=no is_unused=yes is_members_only=yes  forbidden
accounts.reset_password      has_trusted_email=no is_unused=no is_members_only=no    forbidden
accounts.count_waiting       is_staff=yes                             allowed
accounts.count_waiting       is_staff=no                              forbidden
accounts.list_unanswered     is_in_group=yes is_leader=yes is_author=no is_moderator=no  allowed
accounts.list_unanswered     is_in_group=yes is_leader=no is_author=yes is_moderator=no  allowed
accounts.list_unanswered     is_in_group=yes is_leader=no is_author=no is_moderator=yes  forbidden
accounts.list_unanswered     is_in_group=no is_leader=no is_author=no is_moderator=yes   allowed
accounts.list_unanswered     is_in_group=no is_leader=no is_author=yes is_moderator=no   forbidden
accounts.notify_everybody    is_moderator=yes is_author=yes           allowed
accounts.notify_everybody    is_moderator=yes is_author=no            forbidden
accounts.notify_everybody    is_moderator=no is_author=yes            forbidden
accounts.read_group          is_closed=yes is_member=yes is_local=yes allowed
accounts.read_group          is_closed=no is_member=no is_local=yes   allowed
accounts.read_group          is_closed=yes is_member=no is_local=yes  forbidden
accounts.read_group          is_closed=no is_member=no is_local=no    forbidden
accounts.create_group        is_moderator=yes num_groups=1 limit=2    allowed
accounts.create_group        is_moderator=yes num_groups=2 limit=2    invalid
accounts.create_group        is_moderator=no num_groups=1 limit=2     forbidden
accounts.manage_group        is_leader=yes is_administrator=no        allowed
accounts.manage_group        is_leader=no is_administrator=yes        allowed
accounts.manage_group        is_leader=no is_administrator=no         forbidden
accounts.open_group          is_closed=no                             allowed
accounts.open_group          is_closed=yes                            invalid
accounts.set_group_claim     is_administrator=yes                     allowed
accounts.set_group_claim     is_administrator=no                      forbidden
accounts.delete_group        is_administrator=yes has_posts=no        allowed
accounts.delete_group        is_administrator=yes has_posts=yes       conflict
accounts.delete_group        is_administrator=no has_posts=no         forbidden
accounts.join_group          is_closed=no                             allowed
accounts.join_group          is_closed=yes                            forbidden
accounts.grow_group          is_archived=no num_members=2 limit=2     allowed
accounts.grow_group          is_archived=no num_members=3 limit=2     invalid
accounts.grow_group          is_archived=yes num_members=1 limit=2    invalid
accounts.notify_group        is_leader=yes is_author=yes              allowed
accounts.notify_group        is_leader=yes is_author=no               forbidden
accounts.notify_group        is_leader=no is_author=yes               forbidden
accounts.set_up_site         is_administrator=yes                     allowed
accounts.set_up_site         is_administrator=no                      forbidden
accounts.confirm_email       user_id=1 owner_id=1                     allowed
accounts.confirm_email       user_id=2 owner_id=1                     forbidden
accounts.log_in              account=active                           allowed
accounts.log_in              account=suspended                        not_authenticated
accounts.log_in_suspended    account=suspended                        allowed
accounts.log_in_suspended    account=active                           not_authenticated
accounts.use_account         account=active                           allowed
accounts.use_account         account=suspended                        not_authenticated
accounts.use_account         account=left                             not_authenticated
accounts.get_access          account=suspended                        allowed
accounts.change_membership   may_manage=yes                           allowed
accounts.change_membership   may_manage=no                            forbidden
accounts.get_access          account=left                             not_authenticated
accounts.follow_anew         target=active                            allowed
accounts.follow_anew         target=left                              invalid
accounts.delete_after_move   is_moving=no                             allowed
accounts.delete_after_move   is_moving=yes                            conflict
accounts.follow_unmoved      new_name=                                allowed
accounts.follow_unmoved      new_name=dora                            invalid
accounts.use_moving          federates=yes                            allowed
accounts.use_moving          federates=no                             invalid
accounts.add_one_more_alias  num_aliases=4 limit=5                    allowed
accounts.add_one_more_alias  num_aliases=5 limit=5                    invalid
accounts.move_again          days_to_wait=0                           allowed
accounts.move_again          days_to_wait=1                           conflict
accounts.receive_followers   is_available=yes has_moved=no            allowed
accounts.receive_followers   is_available=no has_moved=no             invalid
accounts.receive_followers   is_available=yes has_moved=yes           invalid
accounts.move_to             is_fresh=yes has_alias=yes               allowed
accounts.move_to             is_fresh=no has_alias=yes                invalid
accounts.move_to             is_fresh=yes has_alias=no                invalid
accounts.use_account         account=none                             not_authenticated
accounts.edit_profile        account=active by_staff=no               allowed
accounts.edit_profile        account=active by_staff=yes              allowed
accounts.edit_profile        account=suspended by_staff=no            not_authenticated
accounts.edit_profile        account=suspended by_staff=yes           allowed
accounts.edit_profile        account=none by_staff=yes                not_authenticated
accounts.correct_email       by_superuser=yes is_own_trusted=no       allowed
accounts.correct_email       by_superuser=yes is_own_trusted=yes      forbidden
accounts.correct_email       by_superuser=no is_own_trusted=no        forbidden
accounts.use_former_email    account=active                           allowed
accounts.use_former_email    account=suspended                        forbidden
accounts.use_former_email    account=left                             forbidden
accounts.reclaim_account     had_old_factor=no may_use_password=yes   allowed
accounts.reclaim_account     had_old_factor=yes may_use_password=yes  forbidden
accounts.reclaim_account     had_old_factor=no may_use_password=no    forbidden
accounts.trust_email         is_typed_by_staff=no                     allowed
accounts.trust_email         is_typed_by_staff=yes                    forbidden
accounts.promote             needs_factor=yes has_factor=no is_linked=no   conflict
accounts.promote             needs_factor=yes has_factor=yes is_linked=no  allowed
accounts.promote             needs_factor=yes has_factor=no is_linked=yes  allowed
accounts.promote             needs_factor=no has_factor=no is_linked=no    allowed
accounts.lose_administrator  has_other_administrator=no has_other_members=yes   conflict
accounts.lose_administrator  has_other_administrator=yes has_other_members=yes  allowed
accounts.lose_administrator  has_other_administrator=no has_other_members=no    allowed
accounts.rename              days_to_wait=0                           allowed
accounts.rename              days_to_wait=1                           invalid
accounts.confirm             password_is_right=yes                    allowed
accounts.confirm             password_is_right=no                     forbidden

accounts.confirm_session     refusal=none                             allowed
accounts.confirm_session     refusal=wrong_code                       forbidden
accounts.act_as_confirmed    is_confirmed=yes                         allowed
accounts.act_as_confirmed    is_confirmed=no                          forbidden
accounts.add_factor          has_factor=no admin_needs_factor=no by_provider=no    allowed
accounts.add_factor          has_factor=yes admin_needs_factor=yes by_provider=no  allowed
accounts.add_factor          has_factor=no admin_needs_factor=yes by_provider=yes  allowed
accounts.add_factor          has_factor=no admin_needs_factor=yes by_provider=no   forbidden
accounts.add_one_more_passkey num_passkeys=9 limit=10                 allowed
accounts.add_one_more_passkey num_passkeys=10 limit=10                invalid
accounts.reset_factors       by_superuser=yes is_own_account=no       allowed
accounts.reset_factors       by_superuser=yes is_own_account=yes      forbidden
accounts.reset_factors       by_superuser=no is_own_account=no        forbidden
accounts.change_identity     by_administrator=yes is_own_account=no   allowed
accounts.change_identity     by_administrator=yes is_own_account=yes  forbidden
accounts.change_identity     by_administrator=no is_own_account=no    forbidden
accounts.make_password_link  by_administrator=yes is_own_account=no   allowed
accounts.make_password_link  by_administrator=yes is_own_account=yes  forbidden
accounts.make_password_link  by_administrator=no is_own_account=no    forbidden
accounts.continue_to_admin   needs_factor=no has_recent_factor=no     allowed
accounts.continue_to_admin   needs_factor=yes has_recent_factor=yes   allowed
accounts.continue_to_admin   needs_factor=yes has_recent_factor=no    forbidden

accounts.register_with_password password_login=yes                    allowed
accounts.register_with_password password_login=no                     forbidden
accounts.bypass_provider     password_login=yes is_linked=no is_superuser=no   allowed
accounts.bypass_provider     password_login=yes is_linked=yes is_superuser=no  not_authenticated
accounts.bypass_provider     password_login=no is_linked=no is_superuser=no    not_authenticated
accounts.bypass_provider     password_login=no is_linked=yes is_superuser=no   not_authenticated
accounts.bypass_provider     password_login=no is_linked=yes is_superuser=yes  allowed
accounts.enter_by_provider   is_restricted=no is_member=no            allowed
accounts.enter_by_provider   is_restricted=yes is_member=yes          allowed
accounts.enter_by_provider   is_restricted=yes is_member=no           forbidden
accounts.repeat_provider_login user_id=1 owner_id=1                   allowed
accounts.repeat_provider_login user_id=1 owner_id=2                   forbidden
accounts.repeat_provider_login user_id=1 owner_id=none                forbidden
accounts.link_without_mail   is_email_verified=yes can_mail_owner=yes allowed
accounts.link_without_mail   is_email_verified=no can_mail_owner=no   allowed
accounts.link_without_mail   is_email_verified=no can_mail_owner=yes  forbidden
accounts.link_identity       has_factor=no admin_needs_factor=no      allowed
accounts.link_identity       has_factor=yes admin_needs_factor=yes    allowed
accounts.link_identity       has_factor=no admin_needs_factor=yes     forbidden

accounts.see_follows         viewer_id=2 user_id=1 hides_follows=no   allowed
accounts.see_follows         viewer_id=1 user_id=1 hides_follows=yes  allowed
accounts.see_follows         viewer_id=2 user_id=1 hides_follows=yes  forbidden
accounts.see_user            blocked_by=no                            allowed
accounts.see_user            blocked_by=yes                           not_found
accounts.act_on_another      user_id=1 target_id=2                    allowed
accounts.act_on_another      user_id=1 target_id=1                    bad_request
accounts.act_on              user=active target=active                allowed
accounts.act_on              user=active target=suspended             not_found
accounts.act_on              user=active target=suspended is_protective=yes allowed
accounts.act_on              user=active target=none                  not_found
accounts.act_on              user=suspended target=active             not_authenticated
accounts.act_on              user=none target=active                  not_authenticated

federation.talk_to_host      mode=open is_allowed=no is_suspended=no     allowed
federation.talk_to_host      mode=open is_allowed=yes is_suspended=yes   forbidden
federation.talk_to_host      mode=listed is_allowed=yes is_suspended=no  allowed
federation.talk_to_host      mode=listed is_allowed=no is_suspended=no   forbidden
federation.talk_to_host      mode=off is_allowed=yes is_suspended=no     forbidden
federation.fill_thread       is_remote=yes visibility=unlisted        allowed
federation.fill_thread       is_remote=yes visibility=followers       forbidden
federation.fill_thread       is_remote=no visibility=public           forbidden
federation.share_profile     profile=sharing                          allowed
federation.share_profile     profile=not_sharing                      forbidden
federation.share_profile     profile=none                             forbidden
federation.share_poll        poll=secret_poll                         allowed
federation.share_poll        poll=named_poll                          forbidden
federation.share_entry       entry=new_tweet profiles=its_author      allowed
federation.share_entry       entry=old_tweet profiles=its_author      forbidden
grpc_services.act_for_remote is_remote=yes                            allowed
grpc_services.act_for_remote is_remote=no                             forbidden
grpc_services.reach_other_servers federates=yes                       allowed
grpc_services.reach_other_servers federates=no                        invalid
accounts.follow_across_servers is_remote=no target_federates=no       allowed
accounts.follow_across_servers is_remote=yes target_federates=yes     allowed
accounts.follow_across_servers is_remote=yes target_federates=no      not_found
tweets.store_remote_post is_wanted=yes reaches_member=no visibility=followers  allowed
tweets.store_remote_post is_wanted=no reaches_member=yes visibility=mentioned  allowed
tweets.store_remote_post is_wanted=yes reaches_member=no visibility=mentioned  forbidden
tweets.store_remote_post is_wanted=no reaches_member=no visibility=public      forbidden
tweets.store_requested_quote is_requested=yes is_accepted=yes         allowed
tweets.store_requested_quote is_requested=no is_accepted=no           allowed
tweets.store_requested_quote is_requested=yes is_accepted=no          forbidden
tweets.join_remote_reply visibility=public mentions_parent_author=no           allowed
tweets.join_remote_reply visibility=followers mentions_parent_author=yes       allowed
tweets.join_remote_reply visibility=followers mentions_parent_author=no        forbidden
tweets.embed_in_remote_post visibility=unlisted                                allowed
tweets.embed_in_remote_post visibility=followers                               forbidden
tweets.edit_remote_post  visibility=followers new_visibility=public            allowed
tweets.edit_remote_post  visibility=public new_visibility=followers            forbidden

accounts.follow_another      follower_id=1 following_id=2             allowed
accounts.follow_another      follower_id=1 following_id=1             bad_request
accounts.act_across_domains  domain_blocking=no domain_blocked_by=no  allowed
accounts.act_across_domains  domain_blocking=yes domain_blocked_by=no forbidden
accounts.act_across_domains  domain_blocking=no domain_blocked_by=yes not_found
accounts.block_one_more_domain num_blocked=1 limit=2                  allowed
accounts.block_one_more_domain num_blocked=2 limit=2                  invalid
accounts.follow              blocking=no                              allowed
accounts.follow              blocking=yes                             forbidden
accounts.follow_one_more     num_following=2 limit=3                  allowed
accounts.follow_one_more     num_following=3 limit=3                  invalid
accounts.follow_one_more_tag num_followed=99 limit=100                allowed
accounts.follow_one_more_tag num_followed=100 limit=100               invalid
accounts.feature_one_more_tag num_featured=9 limit=10                 allowed
accounts.feature_one_more_tag num_featured=10 limit=10                invalid

accounts.allow_app           token_epoch=2 epoch=2                    allowed
accounts.allow_app           token_epoch=1 epoch=2                    not_authenticated
accounts.register_by_app     registration=open is_apps_own_token=yes  allowed
accounts.register_by_app     registration=open is_apps_own_token=no   forbidden
accounts.register_by_app     registration=approval is_apps_own_token=yes forbidden

accounts.use_filter          user_id=1 owner_id=1                     allowed
accounts.use_filter          user_id=2 owner_id=1                     not_found
accounts.use_list            user_id=1 owner_id=1                     allowed
accounts.use_list            user_id=2 owner_id=1                     not_found
accounts.mute_one_more_word  num_filters=2 limit=3                    allowed
accounts.mute_one_more_word  num_filters=3 limit=3                    invalid
accounts.make_one_more_list  num_lists=2 limit=3                      allowed
accounts.make_one_more_list  num_lists=3 limit=3                      invalid
accounts.add_one_more_member num_members=2 limit=3                    allowed
accounts.add_one_more_member num_members=3 limit=3                    invalid

accounts.act_for_former_member by_superuser=yes is_former=yes         allowed
accounts.act_for_former_member by_superuser=yes is_former=no          conflict
accounts.act_for_former_member by_superuser=no is_former=yes          forbidden
accounts.grant_privileges    by_superuser=yes                         allowed
accounts.grant_privileges    by_superuser=no                          forbidden
accounts.manage              by_superuser=yes target_is_staff=yes     allowed
accounts.manage              by_superuser=no target_is_staff=no       allowed
accounts.manage              by_superuser=no target_is_staff=yes      forbidden

tweets.delete_tweet          user_id=1 author_id=1                    allowed
tweets.delete_tweet          user_id=2 author_id=1                    forbidden
tweets.unmark_sensitive      by_moderator=no                          allowed
tweets.unmark_sensitive      by_moderator=yes                         forbidden
tweets.add_first_media       is_marked_by_moderator=no                allowed
tweets.add_first_media       is_marked_by_moderator=yes               forbidden
tweets.edit_tweet            user_id=1 author_id=1                    allowed
tweets.edit_tweet            user_id=2 author_id=1                    forbidden
tweets.edit_message          is_under_block=no                        allowed
tweets.edit_message          is_under_block=yes                       forbidden
tweets.send_message          recipient=anyone has_written=no          allowed
tweets.send_message          recipient=selective has_written=no       forbidden
tweets.send_message          recipient=selective has_written=yes      allowed
tweets.send_message          recipient=blocked has_written=yes        forbidden
tweets.send_message          recipient=gone has_written=yes           forbidden
tweets.use_draft             user_id=1 author_id=1                    allowed
tweets.use_draft             user_id=2 author_id=1                    not_found
tweets.pin_to_profile        is_in_group=no                           allowed
tweets.pin_to_profile        is_in_group=yes                          invalid
tweets.pin_in_group          is_leader=yes                            allowed
tweets.pin_in_group          is_leader=no                             forbidden
tweets.pin_tweet             user_id=1 author_id=1                    allowed
tweets.pin_tweet             user_id=2 author_id=1                    forbidden
tweets.vote_from_elsewhere   is_remote_poll=no shows_voters=no        allowed
tweets.vote_from_elsewhere   is_remote_poll=no shows_voters=yes       forbidden
tweets.vote_from_elsewhere   is_remote_poll=yes shows_voters=no       forbidden
tweets.vote                  user_id=2 author_id=1                    allowed
tweets.vote                  user_id=1 author_id=1                    forbidden
tweets.pin_one_more          num_pinned=4 limit=5                     allowed
tweets.pin_one_more          num_pinned=5 limit=5                     invalid
tweets.reply_in_thread policy=everyone is_author=no is_mentioned=no relation=barred allowed
tweets.reply_in_thread policy=mentioned is_author=yes is_mentioned=no relation=stranger allowed
tweets.reply_in_thread policy=mentioned is_author=no is_mentioned=yes relation=stranger allowed
tweets.reply_in_thread policy=mentioned is_author=no is_mentioned=yes relation=barred forbidden
tweets.reply_in_thread policy=mentioned is_author=no is_mentioned=no relation=fan forbidden
tweets.reply_in_thread policy=followers is_author=no is_mentioned=no relation=fan allowed
tweets.reply_in_thread policy=followers is_author=no is_mentioned=no relation=idol forbidden
tweets.reply_in_thread policy=following is_author=no is_mentioned=no relation=idol allowed
tweets.reply_in_thread policy=following is_author=no is_mentioned=no relation=fan forbidden
tweets.reply_without_first_tweet is_closed=no                         allowed
tweets.reply_without_first_tweet is_closed=yes                        forbidden
tweets.quote_tweet           policy=everyone is_author=no relation=stranger allowed
tweets.quote_tweet           policy=followers is_author=no relation=fan allowed
tweets.quote_tweet           policy=followers is_author=no relation=idol forbidden
tweets.quote_tweet           policy=nobody is_author=no relation=fan forbidden
tweets.quote_tweet           policy=nobody is_author=yes relation=stranger allowed
tweets.control_tweet         user_id=1 author_id=1                    allowed
tweets.control_tweet         user_id=2 author_id=1                    forbidden
tweets.share_tweet           user_id=2 author_id=1 visibility=public allowed
tweets.share_tweet           user_id=2 author_id=1 visibility=unlisted allowed
tweets.share_tweet           user_id=2 author_id=1 visibility=followers forbidden
tweets.share_tweet           user_id=2 author_id=1 visibility=mentioned forbidden
tweets.share_tweet           user_id=1 author_id=1 visibility=followers allowed
tweets.share_tweet           user_id=1 author_id=1 visibility=mentioned forbidden
archives.import_for_followers lock_refusal=0                          allowed
archives.import_for_followers lock_refusal=moved                      forbidden
archives.use_job             user_id=1 owner_id=1                     allowed
archives.use_job             user_id=2 owner_id=1                     not_found
moderation.report            reporter_id=1 user_id=2                  allowed
moderation.report            reporter_id=1 user_id=1                  invalid
moderation.read_case         moderator=junior user_id=2               allowed
moderation.read_case         moderator=junior user_id=1               forbidden
moderation.know_reporters    moderator=junior user_id=2               allowed
moderation.know_reporters    moderator=root user_id=1                 forbidden
moderation.open_messages     moderator=root                           allowed
moderation.open_messages     moderator=junior                         forbidden
moderation.decide            moderator=junior kind=warn user_id=2 target_is_staff=no allowed
moderation.decide            moderator=junior kind=warn user_id=2 target_is_staff=yes forbidden
moderation.decide            moderator=junior kind=suspend user_id=2 target_is_staff=no forbidden
moderation.decide            moderator=junior kind=remove user_id=2 target_is_staff=no forbidden
moderation.decide            moderator=root kind=suspend user_id=2 target_is_staff=yes allowed
moderation.decide            moderator=root kind=suspend user_id=1 target_is_staff=yes forbidden
media.use_upload             user_id=1 owner_id=1 state=ready         allowed
media.use_upload             user_id=2 owner_id=1 state=ready         not_found
media.use_upload             user_id=1 owner_id=1 state=removed       not_found
grpc_services.post           is_confirmed=yes                         allowed
grpc_services.post           is_confirmed=no                          forbidden
grpc_services.write_in_group is_member=yes is_archived=no             allowed
grpc_services.write_in_group is_member=yes is_archived=yes            forbidden
grpc_services.write_in_group is_member=no is_archived=no              forbidden
media.upload_file            is_banned=no                             allowed
media.upload_file            is_banned=yes                            invalid
media.upload_document        registration=open is_moderator=no        forbidden
media.upload_document        registration=open is_moderator=yes       allowed
media.upload_document        registration=approval is_moderator=no    allowed
media.upload_document        registration=closed is_moderator=no      allowed
media.download_document      is_reader=yes state=ready is_hidden=no   allowed
media.download_document      is_reader=no state=ready is_hidden=no    not_found
media.download_document      is_reader=yes state=ready is_hidden=yes  not_found
media.download_document      is_reader=yes state=removed is_hidden=no not_found
media.edit_alt_text_in_direct_message    is_under_block=no                        allowed
media.edit_alt_text_in_direct_message    is_under_block=yes                       forbidden
media.load_file              knows_name=yes state=ready is_hidden=no  allowed
media.load_file              knows_name=no state=ready is_hidden=no   not_found
media.load_file              knows_name=yes state=ready is_hidden=yes not_found
media.load_file              knows_name=yes state=removed is_hidden=no not_found
media.load_file              knows_name=yes state=processing is_hidden=no not_found
"""
