# Written by `python -m tests.released.make aeb40b4d`. Do not edit.
accounts.Reads.count_follow_requests: operation
accounts.Reads.count_totals: operation
accounts.Reads.count_waiting: operation
accounts.Reads.get_account: operation
accounts.Reads.get_account_with_preferences: operation
accounts.Reads.get_email: operation
accounts.Reads.get_factors: operation
accounts.Reads.get_filter: operation
accounts.Reads.get_identity: operation
accounts.Reads.get_list: operation
accounts.Reads.get_position: operation
accounts.Reads.get_preferences: operation
accounts.Reads.get_public_profiles: operation
accounts.Reads.get_setup: operation
accounts.Reads.get_site: operation
accounts.Reads.get_site_image: operation
accounts.Reads.get_site_profile: operation
accounts.Reads.get_sso_expiry: operation
accounts.Reads.get_sso_logout: operation
accounts.Reads.get_user: operation
accounts.Reads.get_usernames: operation
accounts.Reads.hello: operation
accounts.Reads.list_aliases: operation
accounts.Reads.list_announcements: operation
accounts.Reads.list_apps: operation
accounts.Reads.list_blocks: operation
accounts.Reads.list_directory: operation
accounts.Reads.list_directory_by_name: temporary operation
accounts.Reads.list_directory_in_order: operation
accounts.Reads.list_domain_blocks: operation
accounts.Reads.list_featured_tags: operation
accounts.Reads.list_filter_groups: operation
accounts.Reads.list_filters: operation
accounts.Reads.list_follow_requests: operation
accounts.Reads.list_followers: operation
accounts.Reads.list_followers_of: operation
accounts.Reads.list_following: operation
accounts.Reads.list_following_of: operation
accounts.Reads.list_lists: operation
accounts.Reads.list_members: operation
accounts.Reads.list_mutes: operation
accounts.Reads.list_password_links: operation
accounts.Reads.list_sessions: operation
accounts.Reads.list_tags: operation
accounts.Reads.look_up_profiles: operation
accounts.Reads.look_up_users: operation
accounts.Reads.open_app_session: operation
accounts.Reads.read_app_request: operation
accounts.Reads.read_new_identity: operation
accounts.Reads.read_pending_login: operation
accounts.Reads.read_reclaim_link: temporary operation
accounts.Reads.read_reset_link: operation
accounts.Reads.read_sso_intent: operation
accounts.Reads.search_people: operation
accounts.Reads.suggest: operation
accounts.Writes.accept_request: operation
accounts.Writes.add_alias: operation
accounts.Writes.add_authenticator: operation
accounts.Writes.add_member: operation
accounts.Writes.add_passkey: operation
accounts.Writes.begin_authenticator: operation
accounts.Writes.begin_login: operation
accounts.Writes.begin_passkey: operation
accounts.Writes.begin_passkey_check: operation
accounts.Writes.begin_sso: operation
accounts.Writes.block: operation
accounts.Writes.block_domain: operation
accounts.Writes.cancel_email_change: operation
accounts.Writes.cancel_move: operation
accounts.Writes.change_email: operation
accounts.Writes.change_follow: operation
accounts.Writes.change_password: operation
accounts.Writes.change_username: operation
accounts.Writes.confirm_email: operation
accounts.Writes.confirm_session: operation
accounts.Writes.create_filter: operation
accounts.Writes.create_list: operation
accounts.Writes.decide_app_request: operation
accounts.Writes.delete_account: operation
accounts.Writes.delete_filter: operation
accounts.Writes.delete_filter_group: operation
accounts.Writes.delete_list: operation
accounts.Writes.dismiss_email_notice: operation
accounts.Writes.dismiss_setup: operation
accounts.Writes.dismiss_suggestion: operation
accounts.Writes.end_session: operation
accounts.Writes.end_sessions: operation
accounts.Writes.feature_tag: operation
accounts.Writes.finish_login: operation
accounts.Writes.finish_sso: operation
accounts.Writes.follow: operation
accounts.Writes.follow_tag: operation
accounts.Writes.follow_user: operation
accounts.Writes.forgot_password: operation
accounts.Writes.issue_app_token: operation
accounts.Writes.link_identity: operation
accounts.Writes.link_identity_by_mail: operation
accounts.Writes.log_in: operation
accounts.Writes.log_in_by_passkey: operation
accounts.Writes.log_in_suspended: operation
accounts.Writes.log_out: operation
accounts.Writes.mark_announcement_read: operation
accounts.Writes.move_away: operation
accounts.Writes.mute: operation
accounts.Writes.reclaim_account: temporary operation
accounts.Writes.refresh_session: operation
accounts.Writes.refuse_request: operation
accounts.Writes.register: operation
accounts.Writes.register_app: operation
accounts.Writes.register_by_app: operation
accounts.Writes.register_identity: operation
accounts.Writes.release_email: operation
accounts.Writes.remove_alias: operation
accounts.Writes.remove_app: operation
accounts.Writes.remove_authenticator: operation
accounts.Writes.remove_follower: operation
accounts.Writes.remove_member: operation
accounts.Writes.remove_passkey: operation
accounts.Writes.rename_list: operation
accounts.Writes.repeat_sso: operation
accounts.Writes.replace_recovery_codes: operation
accounts.Writes.resend_confirmation: operation
accounts.Writes.reset_password: operation
accounts.Writes.revoke_app_token: operation
accounts.Writes.save_filter_group: operation
accounts.Writes.save_position: operation
accounts.Writes.stop_broadcast_mail: operation
accounts.Writes.turn_off_two_factor: operation
accounts.Writes.turn_on_two_factor: operation
accounts.Writes.unblock: operation
accounts.Writes.unblock_domain: operation
accounts.Writes.unfeature_tag: operation
accounts.Writes.unfollow: operation
accounts.Writes.unfollow_tag: operation
accounts.Writes.unfollow_user: operation
accounts.Writes.unmute: operation
accounts.Writes.update_filter: operation
accounts.Writes.update_preferences: operation
accounts.Writes.update_profile: operation
accounts.Writes.update_profile_with_federates: operation
accounts.Writes.update_profile_with_hides_follows: operation
accounts.Writes.update_profile_with_hides_from_search: temporary operation
accounts.Writes.update_profile_with_quote_policy: operation
accounts.Writes.update_profile_with_reply_policy: operation
accounts.Writes.write_note: operation
archives.Reads.get_job: operation
archives.Reads.list_jobs: operation
archives.Reads.list_problems: operation
archives.Writes.find_mailed_export: temporary operation
archives.Writes.remove_job: operation
archives.Writes.start_export: operation
archives.Writes.start_import: operation
archives.Writes.start_import_with_deleted_tweets: operation
archives.Writes.start_mailed_export: temporary operation
federation.Reads.get_lookup: operation
federation.Reads.poll_fill: operation
federation.Reads.poll_lookup: operation
federation.Writes.check_person: operation
federation.Writes.start_fill: operation
federation.Writes.start_lookup: operation
federation_service.Federation: service
federation_service.Federation.FindUndeliverable: federation_service.FindUndeliverableReq -> federation_service.FindUndeliverableRes
federation_service.Federation.GetActors: federation_service.GetActorsReq -> federation_service.GetActorsRes
federation_service.Federation.GetBacklog: federation_service.GetBacklogReq -> federation_service.GetBacklogRes
federation_service.Federation.LookUpForImport: federation_service.LookUpForImportReq -> federation_service.LookUpForImportRes
federation_service.FindUndeliverableReq: message
federation_service.FindUndeliverableReq.user_ids: repeated string = 1
federation_service.FindUndeliverableRes: message
federation_service.FindUndeliverableRes.user_ids: repeated string = 1
federation_service.GetActorsReq: message
federation_service.GetActorsReq.user_ids: repeated string = 1
federation_service.GetActorsRes: message
federation_service.GetActorsRes.actors: repeated federation_service.RemoteActorStruct = 1
federation_service.GetBacklogReq: message
federation_service.GetBacklogRes: message
federation_service.GetBacklogRes.has_backlog: bool = 1
federation_service.LookUpForImportReq: message
federation_service.LookUpForImportReq.queries: repeated string = 2
federation_service.LookUpForImportReq.user_id: string = 1
federation_service.LookUpForImportRes: message
federation_service.LookUpForImportRes.results: repeated federation_service.LookupResultStruct = 1
federation_service.LookupResultStruct: message
federation_service.LookupResultStruct.failure: string = 4
federation_service.LookupResultStruct.handle: string = 2
federation_service.LookupResultStruct.query: string = 1
federation_service.LookupResultStruct.tweet_id: string = 3
federation_service.RemoteActorStruct: message
federation_service.RemoteActorStruct.has_moved: bool = 4
federation_service.RemoteActorStruct.id: string = 1
federation_service.RemoteActorStruct.is_fresh: bool = 5
federation_service.RemoteActorStruct.is_reachable: bool = 6
federation_service.RemoteActorStruct.local_aliases: repeated string = 3
federation_service.RemoteActorStruct.uri: string = 2
federation_service.proto: package federation_service
feed.Reads.read_everybody: operation
feed.Reads.read_feed: operation
feed.Reads.read_for_app: temporary operation
feed.Reads.read_list_feed: operation
media.Reads.get_media: operation
media.Reads.get_use: operation
media.Writes.preview_link: operation
media.Writes.update_media: operation
media.Writes.upload: operation
media_service.AttachmentsRes: message
media_service.AttachmentsRes.attachments: string = 1
media_service.BanLinksReq: message
media_service.BanLinksReq.action_id: string = 1
media_service.BanLinksReq.is_lifted: bool = 3
media_service.BanLinksReq.keys: repeated string = 2
media_service.BanLinksRes: message
media_service.ClaimReq: message
media_service.ClaimReq.ids: repeated string = 1
media_service.ClaimReq.owner_id: string = 2
media_service.ClaimReq.purpose: string = 3
media_service.EvictRemoteImagesReq: message
media_service.EvictRemoteImagesReq.user_ids: repeated string = 1
media_service.FileKeysRes: message
media_service.FileKeysRes.KeysEntry: message
media_service.FileKeysRes.KeysEntry.key: string = 1
media_service.FileKeysRes.KeysEntry.value: string = 2
media_service.FileKeysRes.keys: repeated media_service.FileKeysRes.KeysEntry = 1
media_service.GetAttachmentsReq: message
media_service.GetAttachmentsReq.ids: repeated string = 1
media_service.ImportUploadReq: message
media_service.ImportUploadReq.alt: string = 3
media_service.ImportUploadReq.focus_x: double = 6
media_service.ImportUploadReq.focus_y: double = 7
media_service.ImportUploadReq.idempotency_key: string = 4
media_service.ImportUploadReq.is_gif: bool = 5
media_service.ImportUploadReq.owner_id: string = 2
media_service.ImportUploadReq.upload_key: string = 1
media_service.ImportUploadRes: message
media_service.ImportUploadRes.id: string = 1
media_service.ImportUploadRes.is_image: bool = 2
media_service.ImportUploadRes.is_ready: bool = 3
media_service.KeepForHistoryReq: message
media_service.KeepForHistoryReq.ids: repeated string = 1
media_service.KeepForHistoryReq.tweet_id: string = 2
media_service.KeepForHistoryReq.visibility: string = 3
media_service.KeepForHistoryRes: message
media_service.Media: service
media_service.Media.BanLinks: media_service.BanLinksReq -> media_service.BanLinksRes
media_service.Media.Claim: media_service.ClaimReq -> media_service.AttachmentsRes
media_service.Media.EvictRemoteImages: media_service.EvictRemoteImagesReq -> media_service.MediaIds
media_service.Media.FindBannedMedia: media_service.GetAttachmentsReq -> media_service.MediaIds
media_service.Media.GetAttachments: media_service.GetAttachmentsReq -> media_service.AttachmentsRes
media_service.Media.GetFileKeys: media_service.GetAttachmentsReq -> media_service.FileKeysRes
media_service.Media.GetOwnData: own_data.OwnDataReq -> own_data.OwnDataRes
media_service.Media.ImportUpload: media_service.ImportUploadReq -> media_service.ImportUploadRes
media_service.Media.KeepForHistory: media_service.KeepForHistoryReq -> media_service.KeepForHistoryRes
media_service.Media.RemoveMedia: media_service.RemoveMediaReq -> media_service.RemoveMediaRes
media_service.Media.RenderLogo: media_service.RenderLogoReq -> media_service.RenderLogoRes
media_service.Media.UploadRemoteAvatar: media_service.UploadRemoteAvatarReq -> media_service.ImportUploadRes
media_service.Media.UploadRemoteImage: media_service.UploadRemoteImageReq -> media_service.UploadRemoteImageRes
media_service.MediaIds: message
media_service.MediaIds.ids: repeated string = 1
media_service.RemoveMediaReq: message
media_service.RemoveMediaReq.ids: repeated string = 1
media_service.RemoveMediaReq.is_lifted: bool = 2
media_service.RemoveMediaRes: message
media_service.RenderLogoReq: message
media_service.RenderLogoReq.logo: bytes = 1
media_service.RenderLogoRes: message
media_service.RenderLogoRes.PngsEntry: message
media_service.RenderLogoRes.PngsEntry.key: string = 1
media_service.RenderLogoRes.PngsEntry.value: bytes = 2
media_service.RenderLogoRes.pngs: repeated media_service.RenderLogoRes.PngsEntry = 1
media_service.UploadRemoteAvatarReq: message
media_service.UploadRemoteAvatarReq.image: bytes = 2
media_service.UploadRemoteAvatarReq.owner_id: string = 1
media_service.UploadRemoteImageReq: message
media_service.UploadRemoteImageReq.focus_x: double = 5
media_service.UploadRemoteImageReq.focus_y: double = 6
media_service.UploadRemoteImageReq.image: bytes = 3
media_service.UploadRemoteImageReq.key: uint64 = 2
media_service.UploadRemoteImageReq.may_be_animated: bool = 4
media_service.UploadRemoteImageReq.owner_id: string = 1
media_service.UploadRemoteImageRes: message
media_service.UploadRemoteImageRes.media_id: uint64 = 2
media_service.UploadRemoteImageRes.state: string = 1
media_service.proto: package media_service
moderation.Reads.list_actions: operation
moderation.Reads.list_reports: operation
moderation.Writes.answer_action: operation
moderation.Writes.answer_action_suspended: operation
moderation.Writes.list_actions_suspended: operation
moderation.Writes.report: operation
moderation_service.CountWaitingReq: message
moderation_service.CountWaitingReq.except_id: string = 1
moderation_service.CountWaitingRes: message
moderation_service.CountWaitingRes.num_appeals: int32 = 2
moderation_service.CountWaitingRes.num_reported: int32 = 1
moderation_service.FindReportedMediaReq: message
moderation_service.FindReportedMediaReq.media_ids: repeated string = 1
moderation_service.FindReportedMediaRes: message
moderation_service.FindReportedMediaRes.media_ids: repeated string = 1
moderation_service.FindReportedReq: message
moderation_service.FindReportedReq.ids: repeated string = 1
moderation_service.FindReportedRes: message
moderation_service.FindReportedRes.ids: repeated string = 1
moderation_service.ForwardedReportStruct: message
moderation_service.ForwardedReportStruct.comment: string = 4
moderation_service.ForwardedReportStruct.id: string = 1
moderation_service.ForwardedReportStruct.tweet_ids: repeated string = 3
moderation_service.ForwardedReportStruct.user_id: string = 2
moderation_service.GetForwardedReportsReq: message
moderation_service.GetForwardedReportsReq.ids: repeated string = 1
moderation_service.GetForwardedReportsRes: message
moderation_service.GetForwardedReportsRes.reports: repeated moderation_service.ForwardedReportStruct = 1
moderation_service.Moderation: service
moderation_service.Moderation.CountWaiting: moderation_service.CountWaitingReq -> moderation_service.CountWaitingRes
moderation_service.Moderation.FindReportedMedia: moderation_service.FindReportedMediaReq -> moderation_service.FindReportedMediaRes
moderation_service.Moderation.FindReportedTweets: moderation_service.FindReportedReq -> moderation_service.FindReportedRes
moderation_service.Moderation.FindReportedUsers: moderation_service.FindReportedReq -> moderation_service.FindReportedRes
moderation_service.Moderation.GetForwardedReports: moderation_service.GetForwardedReportsReq -> moderation_service.GetForwardedReportsRes
moderation_service.Moderation.GetOwnData: own_data.OwnDataReq -> own_data.OwnDataRes
moderation_service.Moderation.ReceiveReport: moderation_service.ReceiveReportReq -> moderation_service.ReceiveReportRes
moderation_service.ReceiveReportReq: message
moderation_service.ReceiveReportReq.comment: string = 5
moderation_service.ReceiveReportReq.host: string = 1
moderation_service.ReceiveReportReq.key: string = 2
moderation_service.ReceiveReportReq.tweet_ids: repeated string = 4
moderation_service.ReceiveReportReq.user_id: string = 3
moderation_service.ReceiveReportRes: message
moderation_service.proto: package moderation_service
notification_service.FindAddressedReq: message
notification_service.FindAddressedReq.user_ids: repeated string = 1
notification_service.FindAddressedRes: message
notification_service.FindAddressedRes.user_ids: repeated string = 1
notification_service.GetUnreadReq: message
notification_service.GetUnreadReq.user_ids: repeated string = 1
notification_service.GetUnreadRes: message
notification_service.GetUnreadRes.unread: repeated notification_service.UnreadStruct = 1
notification_service.Notification: service
notification_service.Notification.FindAddressed: notification_service.FindAddressedReq -> notification_service.FindAddressedRes
notification_service.Notification.GetOwnData: own_data.OwnDataReq -> own_data.OwnDataRes
notification_service.Notification.GetUnread: notification_service.GetUnreadReq -> notification_service.GetUnreadRes
notification_service.Notification.ShowNotifications: notification_service.ShowNotificationsReq -> notification_service.ShowNotificationsRes
notification_service.ShowNotificationsReq: message
notification_service.ShowNotificationsReq.ids: repeated string = 1
notification_service.ShowNotificationsRes: message
notification_service.ShowNotificationsRes.notifications: repeated notification_service.ShownNotification = 1
notification_service.ShownNotification: message
notification_service.ShownNotification.id: string = 1
notification_service.ShownNotification.json: bytes = 2
notification_service.UnreadStruct: message
notification_service.UnreadStruct.num_messages: int64 = 3
notification_service.UnreadStruct.num_unread: int64 = 2
notification_service.UnreadStruct.user_id: string = 1
notification_service.proto: package notification_service
notifications.Reads.count_unread: operation
notifications.Reads.count_unread_of_kinds: operation
notifications.Reads.get_mail_setting: operation
notifications.Reads.get_merging: operation
notifications.Reads.get_notification: operation
notifications.Reads.get_policy: operation
notifications.Reads.get_push_key: operation
notifications.Reads.get_read_position: operation
notifications.Reads.get_request: operation
notifications.Reads.get_subscription: operation
notifications.Reads.list_for_app: operation
notifications.Reads.list_group: operation
notifications.Reads.list_notifications: operation
notifications.Reads.list_requests: operation
notifications.Writes.accept_requests: operation
notifications.Writes.change_policy: operation
notifications.Writes.change_subscription: operation
notifications.Writes.clear: operation
notifications.Writes.delete: operation
notifications.Writes.dismiss_all_requests: operation
notifications.Writes.dismiss_requests: operation
notifications.Writes.mark_each_read: operation
notifications.Writes.mark_read: operation
notifications.Writes.save_read_position: operation
notifications.Writes.set_mail_setting: operation
notifications.Writes.stop_mail: operation
notifications.Writes.subscribe: operation
notifications.Writes.unsubscribe: operation
own_data.OwnDataReq: message
own_data.OwnDataReq.after_id: string = 3
own_data.OwnDataReq.count_only: bool = 4
own_data.OwnDataReq.part: string = 2
own_data.OwnDataReq.user_id: string = 1
own_data.OwnDataRes: message
own_data.OwnDataRes.count: int32 = 3
own_data.OwnDataRes.next: string = 2
own_data.OwnDataRes.rows: bytes = 1
own_data.proto: package own_data
people_api.Accounts: service
people_api.Accounts.Act: people_api.ActOnUserReq -> people_api.Answer
people_api.Accounts.ActOnTag: people_api.ActOnTagReq -> people_api.Answer
people_api.Accounts.ChangePassword: people_api.ChangePasswordReq -> people_api.Answer
people_api.Accounts.DeleteAccount: people_api.DeleteAccountReq -> people_api.Answer
people_api.Accounts.EndSessions: people_api.EndSessionsReq -> people_api.Answer
people_api.Accounts.ForgotPassword: people_api.ForgotPasswordReq -> people_api.Answer
people_api.Accounts.GetProfile: people_api.GetProfileReq -> people_api.Answer
people_api.Accounts.GetSuggestions: people_api.GetSuggestionsReq -> people_api.Answer
people_api.Accounts.ListPeople: people_api.ListUsersReq -> people_api.Answer
people_api.Accounts.ListTags: people_api.ListTagsReq -> people_api.Answer
people_api.Accounts.LogIn: people_api.LogInReq -> people_api.Answer
people_api.Accounts.LogOut: people_api.RefreshReq -> people_api.Answer
people_api.Accounts.Refresh: people_api.RefreshReq -> people_api.Answer
people_api.Accounts.Register: people_api.RegisterReq -> people_api.Answer
people_api.Accounts.ResetPassword: people_api.ResetPasswordReq -> people_api.Answer
people_api.Accounts.SearchPeople: people_api.SearchPeopleReq -> people_api.Answer
people_api.Accounts.UpdateProfile: people_api.UpdateProfileReq -> people_api.Answer
people_api.ActOnTagReq: message
people_api.ActOnTagReq.action: string = 2
people_api.ActOnTagReq.tag: string = 1
people_api.ActOnUserReq: message
people_api.ActOnUserReq.action: string = 2
people_api.ActOnUserReq.duration: optional int64 = 3
people_api.ActOnUserReq.name: string = 1
people_api.ActOnUserReq.note: optional string = 5
people_api.ActOnUserReq.notifications: optional bool = 4
people_api.ActReq: message
people_api.ActReq.action: string = 2
people_api.ActReq.folder: optional string = 3
people_api.ActReq.tweet_id: string = 1
people_api.Answer: message
people_api.Answer.json: bytes = 1
people_api.ChangePasswordReq: message
people_api.ChangePasswordReq.new_password: optional string = 2
people_api.ChangePasswordReq.password: optional string = 1
people_api.CountUnreadReq: message
people_api.DeleteAccountReq: message
people_api.DeleteAccountReq.password: optional string = 1
people_api.DeleteNotificationReq: message
people_api.DeleteNotificationReq.grouped: optional string = 2
people_api.DeleteNotificationReq.notification_id: string = 1
people_api.DeleteReq: message
people_api.DeleteReq.tweet_id: string = 1
people_api.EditReq: message
people_api.EditReq.content: optional string = 2
people_api.EditReq.content_warning: optional string = 3
people_api.EditReq.language: optional string = 5
people_api.EditReq.sensitive: optional bool = 4
people_api.EditReq.tweet_id: string = 1
people_api.EndSessionsReq: message
people_api.Feed: service
people_api.Feed.GetFeed: people_api.GetFeedReq -> people_api.Answer
people_api.ForgotPasswordReq: message
people_api.ForgotPasswordReq.email: optional string = 1
people_api.GetFeedReq: message
people_api.GetFeedReq.cursor: optional string = 3
people_api.GetFeedReq.limit: optional int32 = 1
people_api.GetFeedReq.offset: optional int32 = 2
people_api.GetHistoryReq: message
people_api.GetHistoryReq.cursor: optional string = 3
people_api.GetHistoryReq.limit: optional int32 = 2
people_api.GetHistoryReq.tweet_id: string = 1
people_api.GetProfileReq: message
people_api.GetProfileReq.name: string = 1
people_api.GetSuggestionsReq: message
people_api.GetSuggestionsReq.limit: optional int32 = 1
people_api.GetThreadReq: message
people_api.GetThreadReq.cursor: optional string = 4
people_api.GetThreadReq.limit: optional int32 = 3
people_api.GetThreadReq.sort: optional string = 2
people_api.GetThreadReq.tweet_id: string = 1
people_api.GetTrendsReq: message
people_api.ListNotificationsReq: message
people_api.ListNotificationsReq.cursor: optional string = 4
people_api.ListNotificationsReq.grouped: optional string = 2
people_api.ListNotificationsReq.kinds: optional string = 1
people_api.ListNotificationsReq.limit: optional int32 = 3
people_api.ListPeopleReq: message
people_api.ListPeopleReq.cursor: optional string = 4
people_api.ListPeopleReq.limit: optional int32 = 3
people_api.ListPeopleReq.list: string = 1
people_api.ListPeopleReq.tweet_id: string = 2
people_api.ListReq: message
people_api.ListReq.cursor: optional string = 5
people_api.ListReq.folder: optional string = 3
people_api.ListReq.limit: optional int32 = 4
people_api.ListReq.list: string = 1
people_api.ListReq.of: string = 2
people_api.ListTagsReq: message
people_api.ListUsersReq: message
people_api.ListUsersReq.cursor: optional string = 4
people_api.ListUsersReq.limit: optional int32 = 3
people_api.ListUsersReq.list: string = 1
people_api.ListUsersReq.of: string = 2
people_api.LogInReq: message
people_api.LogInReq.email: optional string = 1
people_api.LogInReq.password: optional string = 2
people_api.MarkReadReq: message
people_api.MarkReadReq.up_to: optional string = 1
people_api.Notifications: service
people_api.Notifications.CountUnread: people_api.CountUnreadReq -> people_api.Answer
people_api.Notifications.Delete: people_api.DeleteNotificationReq -> people_api.Answer
people_api.Notifications.List: people_api.ListNotificationsReq -> people_api.Answer
people_api.Notifications.MarkRead: people_api.MarkReadReq -> people_api.Answer
people_api.PostReq: message
people_api.PostReq.content: optional string = 1
people_api.PostReq.content_warning: optional string = 2
people_api.PostReq.idempotency_key: optional string = 8
people_api.PostReq.language: optional string = 4
people_api.PostReq.parent_id: string = 7
people_api.PostReq.quote_of: optional string = 6
people_api.PostReq.sensitive: optional bool = 3
people_api.PostReq.visibility: optional string = 5
people_api.ProfileField: message
people_api.ProfileField.name: optional string = 1
people_api.ProfileField.value: optional string = 2
people_api.ProfileFields: message
people_api.ProfileFields.items: repeated people_api.ProfileField = 1
people_api.RefreshReq: message
people_api.RefreshReq.refresh: optional string = 1
people_api.RegisterReq: message
people_api.RegisterReq.email: optional string = 1
people_api.RegisterReq.password: optional string = 3
people_api.RegisterReq.username: optional string = 2
people_api.ResetPasswordReq: message
people_api.ResetPasswordReq.link: optional string = 1
people_api.ResetPasswordReq.new_password: optional string = 2
people_api.Search: service
people_api.Search.Search: people_api.SearchReq -> people_api.Answer
people_api.SearchPeopleReq: message
people_api.SearchPeopleReq.limit: optional int32 = 2
people_api.SearchPeopleReq.q: optional string = 1
people_api.SearchReq: message
people_api.SearchReq.cursor: optional string = 4
people_api.SearchReq.limit: optional int32 = 2
people_api.SearchReq.offset: optional int32 = 3
people_api.SearchReq.q: optional string = 1
people_api.SearchTagsReq: message
people_api.SearchTagsReq.limit: optional int32 = 2
people_api.SearchTagsReq.q: optional string = 1
people_api.Tweets: service
people_api.Tweets.Act: people_api.ActReq -> people_api.Answer
people_api.Tweets.Delete: people_api.DeleteReq -> people_api.Answer
people_api.Tweets.Edit: people_api.EditReq -> people_api.Answer
people_api.Tweets.GetHistory: people_api.GetHistoryReq -> people_api.Answer
people_api.Tweets.GetThread: people_api.GetThreadReq -> people_api.Answer
people_api.Tweets.GetTrends: people_api.GetTrendsReq -> people_api.Answer
people_api.Tweets.List: people_api.ListReq -> people_api.Answer
people_api.Tweets.ListPeople: people_api.ListPeopleReq -> people_api.Answer
people_api.Tweets.Post: people_api.PostReq -> people_api.Answer
people_api.Tweets.SearchTags: people_api.SearchTagsReq -> people_api.Answer
people_api.UpdateProfileReq: message
people_api.UpdateProfileReq.bio: optional string = 2
people_api.UpdateProfileReq.bot: optional bool = 7
people_api.UpdateProfileReq.display_name: optional string = 1
people_api.UpdateProfileReq.fields: people_api.ProfileFields = 5
people_api.UpdateProfileReq.hides_follows: optional bool = 9
people_api.UpdateProfileReq.location: optional string = 4
people_api.UpdateProfileReq.locked: optional bool = 6
people_api.UpdateProfileReq.messages_from: optional string = 8
people_api.UpdateProfileReq.website: optional string = 3
people_api.proto: package people_api
search.Reads.search: operation
tweet_service.AddRemoteVoteReq: message
tweet_service.AddRemoteVoteReq.names: repeated string = 3
tweet_service.AddRemoteVoteReq.tweet_id: string = 2
tweet_service.AddRemoteVoteReq.user_id: string = 1
tweet_service.AddRemoteVoteRes: message
tweet_service.AmongIds: message
tweet_service.AmongIds.ids: repeated string = 1
tweet_service.AttachRemoteImageReq: message
tweet_service.AttachRemoteImageReq.key: uint64 = 2
tweet_service.AttachRemoteImageReq.media_id: string = 4
tweet_service.AttachRemoteImageReq.outcome: string = 3
tweet_service.AttachRemoteImageReq.tweet_id: string = 1
tweet_service.AttachRemoteImageRes: message
tweet_service.DeleteRemoteTweetReq: message
tweet_service.DeleteRemoteTweetReq.frees_uri: bool = 3
tweet_service.DeleteRemoteTweetReq.uri: string = 2
tweet_service.DeleteRemoteTweetReq.user_id: string = 1
tweet_service.DeleteRemoteTweetRes: message
tweet_service.DetachRemoteQuoteReq: message
tweet_service.DetachRemoteQuoteReq.quote_id: string = 2
tweet_service.DetachRemoteQuoteReq.user_id: string = 1
tweet_service.DetachRemoteQuoteRes: message
tweet_service.EarlierVersionStruct: message
tweet_service.EarlierVersionStruct.content: string = 3
tweet_service.EarlierVersionStruct.content_warning: string = 4
tweet_service.EarlierVersionStruct.descriptions: repeated string = 6
tweet_service.EarlierVersionStruct.number: int32 = 2
tweet_service.EarlierVersionStruct.poll_options: repeated string = 5
tweet_service.EarlierVersionStruct.tweet_id: string = 1
tweet_service.EntitiesStruct: message
tweet_service.EntitiesStruct.hashtags: repeated tweet_service.HashtagStruct = 2
tweet_service.EntitiesStruct.mentions: repeated tweet_service.MentionStruct = 1
tweet_service.EntitiesStruct.urls: repeated tweet_service.UrlStruct = 3
tweet_service.EntryStruct: message
tweet_service.EntryStruct.id: string = 1
tweet_service.EntryStruct.tweet_id: string = 3
tweet_service.EntryStruct.user_id: string = 2
tweet_service.FindImportedReq: message
tweet_service.FindImportedReq.keys: repeated string = 2
tweet_service.FindImportedReq.user_id: string = 1
tweet_service.FindImportedRes: message
tweet_service.FindImportedRes.keys: repeated string = 1
tweet_service.FindImportedRes.tweets: repeated tweet_service.KnownTweetStruct = 3
tweet_service.FindImportedRes.without_pictures: repeated string = 2
tweet_service.FindMarksReq: message
tweet_service.FindMarksReq.pairs: repeated tweet_service.MarksStruct = 1
tweet_service.FindMarksRes: message
tweet_service.FindMarksRes.marks: repeated tweet_service.MarksStruct = 1
tweet_service.FindRemoteTweetsReq: message
tweet_service.FindRemoteTweetsReq.ids: repeated string = 2
tweet_service.FindRemoteTweetsReq.uris: repeated string = 1
tweet_service.FindRemoteTweetsRes: message
tweet_service.FindRemoteTweetsRes.posts: repeated tweet_service.KnownPostStruct = 1
tweet_service.FindThreadMutesReq: message
tweet_service.FindThreadMutesReq.pairs: repeated tweet_service.ThreadMuteStruct = 1
tweet_service.FindThreadMutesRes: message
tweet_service.FindThreadMutesRes.muted: repeated tweet_service.ThreadMuteStruct = 1
tweet_service.FindUndoneReq: message
tweet_service.FindUndoneReq.kind: string = 1
tweet_service.FindUndoneReq.tweet_ids: repeated fixed64 = 2
tweet_service.FindUndoneReq.user_ids: repeated fixed64 = 3
tweet_service.FindUndoneRes: message
tweet_service.FindUndoneRes.tweet_ids: repeated fixed64 = 1
tweet_service.FindUndoneRes.user_ids: repeated fixed64 = 2
tweet_service.FindUsersWithContentReq: message
tweet_service.FindUsersWithContentReq.user_ids: repeated string = 1
tweet_service.FollowedTag: message
tweet_service.FollowedTag.after_id: string = 2
tweet_service.FollowedTag.tag: string = 1
tweet_service.GetAuthorTweetsReq: message
tweet_service.GetAuthorTweetsReq.author_ids: repeated string = 1
tweet_service.GetAuthorTweetsReq.before_id: string = 2
tweet_service.GetAuthorTweetsReq.ids_only: bool = 6
tweet_service.GetAuthorTweetsReq.limit: int32 = 3
tweet_service.GetAuthorTweetsReq.tags: repeated tweet_service.FollowedTag = 5
tweet_service.GetAuthorTweetsReq.viewer_id: string = 4
tweet_service.GetAuthorTweetsRes: message
tweet_service.GetAuthorTweetsRes.entries: repeated tweet_service.EntryStruct = 1
tweet_service.GetAuthorTweetsRes.ids: repeated fixed64 = 2
tweet_service.GetBookmarkedIdsReq: message
tweet_service.GetBookmarkedIdsReq.user_id: string = 1
tweet_service.GetBookmarkedIdsRes: message
tweet_service.GetBookmarkedIdsRes.tweet_ids: repeated string = 1
tweet_service.GetEarlierMediaRes: message
tweet_service.GetEarlierMediaRes.TweetIdsEntry: message
tweet_service.GetEarlierMediaRes.TweetIdsEntry.key: string = 1
tweet_service.GetEarlierMediaRes.TweetIdsEntry.value: string = 2
tweet_service.GetEarlierMediaRes.tweet_ids: repeated tweet_service.GetEarlierMediaRes.TweetIdsEntry = 1
tweet_service.GetEarlierVersionsReq: message
tweet_service.GetEarlierVersionsReq.tweet_ids: repeated string = 1
tweet_service.GetEarlierVersionsReq.viewer_id: string = 2
tweet_service.GetEarlierVersionsRes: message
tweet_service.GetEarlierVersionsRes.versions: repeated tweet_service.EarlierVersionStruct = 1
tweet_service.GetInvolvedIdsReq: message
tweet_service.GetInvolvedIdsReq.among_ids: repeated string = 4
tweet_service.GetInvolvedIdsReq.before_id: string = 2
tweet_service.GetInvolvedIdsReq.limit: int32 = 3
tweet_service.GetInvolvedIdsReq.tweet_id: string = 1
tweet_service.GetInvolvedIdsRes: message
tweet_service.GetInvolvedIdsRes.next_before_id: fixed64 = 2
tweet_service.GetInvolvedIdsRes.user_ids: repeated fixed64 = 1
tweet_service.GetLinksReq: message
tweet_service.GetLinksReq.tweet_ids: repeated string = 1
tweet_service.GetLinksRes: message
tweet_service.GetLinksRes.links: repeated tweet_service.LinkStruct = 1
tweet_service.GetPublicEntriesReq: message
tweet_service.GetPublicEntriesReq.before_id: string = 1
tweet_service.GetPublicEntriesReq.limit: int32 = 2
tweet_service.GetPublicEntriesRes: message
tweet_service.GetPublicEntriesRes.author_ids: repeated fixed64 = 2
tweet_service.GetPublicEntriesRes.ids: repeated fixed64 = 1
tweet_service.GetSiteIdReq: message
tweet_service.GetSiteIdRes: message
tweet_service.GetSiteIdRes.began_empty: bool = 2
tweet_service.GetSiteIdRes.site_id: string = 1
tweet_service.GetTweetsByMediaReq: message
tweet_service.GetTweetsByMediaReq.media_ids: repeated string = 1
tweet_service.GetTweetsReq: message
tweet_service.GetTweetsReq.tweet_ids: repeated string = 1
tweet_service.GetTweetsReq.viewer_id: string = 2
tweet_service.GetTweetsRes: message
tweet_service.GetTweetsRes.tweets: repeated tweet_service.TweetStruct = 1
tweet_service.GetVoterIdsReq: message
tweet_service.GetVoterIdsReq.after_id: string = 2
tweet_service.GetVoterIdsReq.tweet_id: string = 1
tweet_service.GetVoterIdsReq.were_reset: bool = 3
tweet_service.GetVoterIdsRes: message
tweet_service.GetVoterIdsRes.next_after_id: fixed64 = 2
tweet_service.GetVoterIdsRes.user_ids: repeated fixed64 = 1
tweet_service.HashtagStruct: message
tweet_service.HashtagStruct.end: int32 = 3
tweet_service.HashtagStruct.start: int32 = 2
tweet_service.HashtagStruct.tag: string = 1
tweet_service.ImportBookmarksReq: message
tweet_service.ImportBookmarksReq.folders: repeated string = 3
tweet_service.ImportBookmarksReq.tweet_ids: repeated string = 2
tweet_service.ImportBookmarksReq.user_id: string = 1
tweet_service.ImportBookmarksRes: message
tweet_service.ImportBookmarksRes.refusals: repeated string = 1
tweet_service.ImportTweetsReq: message
tweet_service.ImportTweetsReq.tweets: repeated tweet_service.OldTweetStruct = 2
tweet_service.ImportTweetsReq.user_id: string = 1
tweet_service.ImportTweetsRes: message
tweet_service.ImportTweetsRes.RefusalsEntry: message
tweet_service.ImportTweetsRes.RefusalsEntry.key: string = 1
tweet_service.ImportTweetsRes.RefusalsEntry.value: string = 2
tweet_service.ImportTweetsRes.refusals: repeated tweet_service.ImportTweetsRes.RefusalsEntry = 1
tweet_service.ImportTweetsRes.unquoted: repeated string = 2
tweet_service.KnownPostStruct: message
tweet_service.KnownPostStruct.id: string = 1
tweet_service.KnownPostStruct.uri: string = 2
tweet_service.KnownPostStruct.user_id: string = 3
tweet_service.KnownPostStruct.version: int64 = 4
tweet_service.KnownTweetStruct: message
tweet_service.KnownTweetStruct.id: string = 2
tweet_service.KnownTweetStruct.is_repairable: bool = 4
tweet_service.KnownTweetStruct.key: string = 1
tweet_service.KnownTweetStruct.media_ids: repeated string = 3
tweet_service.KnownTweetStruct.visibility: string = 5
tweet_service.LinkStruct: message
tweet_service.LinkStruct.later_urls: repeated string = 4
tweet_service.LinkStruct.tweet_id: string = 1
tweet_service.LinkStruct.url: string = 3
tweet_service.LinkStruct.user_id: string = 2
tweet_service.ListCollectionReq: message
tweet_service.ListCollectionReq.cursor: string = 3
tweet_service.ListCollectionReq.kind: string = 1
tweet_service.ListCollectionReq.owner_id: string = 2
tweet_service.ListTweetsReq: message
tweet_service.ListTweetsReq.after_id: string = 1
tweet_service.ListTweetsReq.limit: int32 = 2
tweet_service.ListTweetsRes: message
tweet_service.ListTweetsRes.tweets: repeated tweet_service.TweetStruct = 1
tweet_service.ListWantedImagesReq: message
tweet_service.ListWantedImagesReq.tweet_id: string = 1
tweet_service.ListWantedImagesRes: message
tweet_service.ListWantedImagesRes.images: repeated tweet_service.WantedImageStruct = 1
tweet_service.MarkSensitiveReq: message
tweet_service.MarkSensitiveReq.action_id: string = 1
tweet_service.MarkSensitiveReq.is_lifted: bool = 3
tweet_service.MarkSensitiveReq.tweet_ids: repeated string = 2
tweet_service.MarkSensitiveRes: message
tweet_service.MarksStruct: message
tweet_service.MarksStruct.bookmarked: bool = 5
tweet_service.MarksStruct.choices: repeated int32 = 60
tweet_service.MarksStruct.liked: bool = 3
tweet_service.MarksStruct.muted: bool = 7
tweet_service.MarksStruct.pinned: bool = 6
tweet_service.MarksStruct.reposted: bool = 4
tweet_service.MarksStruct.tweet_id: string = 1
tweet_service.MarksStruct.user_id: string = 2
tweet_service.MentionStruct: message
tweet_service.MentionStruct.end: int32 = 4
tweet_service.MentionStruct.start: int32 = 3
tweet_service.MentionStruct.user_id: string = 1
tweet_service.MentionStruct.username: string = 2
tweet_service.OldTweetStruct: message
tweet_service.OldTweetStruct.alias: string = 11
tweet_service.OldTweetStruct.content: string = 3
tweet_service.OldTweetStruct.content_warning: string = 7
tweet_service.OldTweetStruct.created_at_ms: int64 = 2
tweet_service.OldTweetStruct.is_pinned: bool = 15
tweet_service.OldTweetStruct.key: string = 1
tweet_service.OldTweetStruct.language: string = 9
tweet_service.OldTweetStruct.media_ids: repeated string = 10
tweet_service.OldTweetStruct.parent_key: string = 5
tweet_service.OldTweetStruct.parent_name: string = 13
tweet_service.OldTweetStruct.parent_url: optional string = 12
tweet_service.OldTweetStruct.quote_key: string = 6
tweet_service.OldTweetStruct.quote_policy: optional string = 17
tweet_service.OldTweetStruct.quote_url: string = 14
tweet_service.OldTweetStruct.reply_policy: optional string = 16
tweet_service.OldTweetStruct.sensitive: bool = 8
tweet_service.OldTweetStruct.visibility: string = 4
tweet_service.RemoteFileStruct: message
tweet_service.RemoteFileStruct.alt: string = 2
tweet_service.RemoteFileStruct.is_image: bool = 3
tweet_service.RemoteFileStruct.url: string = 1
tweet_service.RemoteMentionStruct: message
tweet_service.RemoteMentionStruct.is_unavailable: bool = 3
tweet_service.RemoteMentionStruct.name: string = 2
tweet_service.RemoteMentionStruct.user_id: uint64 = 1
tweet_service.RemotePostStruct: message
tweet_service.RemotePostStruct.consent: string = 47
tweet_service.RemotePostStruct.content_warning: string = 13
tweet_service.RemotePostStruct.files: repeated tweet_service.RemoteFileStruct = 9
tweet_service.RemotePostStruct.is_wanted: bool = 12
tweet_service.RemotePostStruct.language: string = 15
tweet_service.RemotePostStruct.mentions: repeated tweet_service.RemoteMentionStruct = 8
tweet_service.RemotePostStruct.parent_id: uint64 = 10
tweet_service.RemotePostStruct.parent_url: string = 11
tweet_service.RemotePostStruct.poll: string = 40
tweet_service.RemotePostStruct.published_ms: int64 = 6
tweet_service.RemotePostStruct.quote_policy: string = 48
tweet_service.RemotePostStruct.quote_url: string = 45
tweet_service.RemotePostStruct.quoted_id: uint64 = 46
tweet_service.RemotePostStruct.requested_id: uint64 = 55
tweet_service.RemotePostStruct.restates_policy: bool = 49
tweet_service.RemotePostStruct.sensitive: bool = 14
tweet_service.RemotePostStruct.text: string = 4
tweet_service.RemotePostStruct.uri: string = 2
tweet_service.RemotePostStruct.url: string = 3
tweet_service.RemotePostStruct.user_id: uint64 = 1
tweet_service.RemotePostStruct.version: int64 = 7
tweet_service.RemotePostStruct.visibility: string = 5
tweet_service.RemotePostStruct.without_preview: bool = 16
tweet_service.RemovePreviewsReq: message
tweet_service.RemovePreviewsReq.tweet_ids: repeated string = 1
tweet_service.RemovePreviewsRes: message
tweet_service.RemoveTweetsReq: message
tweet_service.RemoveTweetsReq.is_lifted: bool = 3
tweet_service.RemoveTweetsReq.tweet_ids: repeated string = 1
tweet_service.RemoveTweetsReq.user_id: string = 2
tweet_service.RemoveTweetsRes: message
tweet_service.SaveRemoteTweetsReq: message
tweet_service.SaveRemoteTweetsReq.posts: repeated tweet_service.RemotePostStruct = 1
tweet_service.SaveRemoteTweetsRes: message
tweet_service.SaveRemoteTweetsRes.IdsEntry: message
tweet_service.SaveRemoteTweetsRes.IdsEntry.key: uint32 = 1
tweet_service.SaveRemoteTweetsRes.IdsEntry.value: string = 2
tweet_service.SaveRemoteTweetsRes.ids: repeated tweet_service.SaveRemoteTweetsRes.IdsEntry = 1
tweet_service.SetRemotePinsReq: message
tweet_service.SetRemotePinsReq.tweet_ids: repeated string = 2
tweet_service.SetRemotePinsReq.user_id: string = 1
tweet_service.SetRemotePinsRes: message
tweet_service.SetRemotePinsRes.has_changed: bool = 1
tweet_service.SetRemoteReactionReq: message
tweet_service.SetRemoteReactionReq.is_undone: bool = 4
tweet_service.SetRemoteReactionReq.kind: string = 3
tweet_service.SetRemoteReactionReq.tweet_id: string = 2
tweet_service.SetRemoteReactionReq.user_id: string = 1
tweet_service.SetRemoteReactionRes: message
tweet_service.ThreadMuteStruct: message
tweet_service.ThreadMuteStruct.tweet_id: string = 1
tweet_service.ThreadMuteStruct.user_id: string = 2
tweet_service.Tweet: service
tweet_service.Tweet.AddRemoteVote: tweet_service.AddRemoteVoteReq -> tweet_service.AddRemoteVoteRes
tweet_service.Tweet.AttachRemoteImage: tweet_service.AttachRemoteImageReq -> tweet_service.AttachRemoteImageRes
tweet_service.Tweet.DeleteRemoteTweet: tweet_service.DeleteRemoteTweetReq -> tweet_service.DeleteRemoteTweetRes
tweet_service.Tweet.DetachRemoteQuote: tweet_service.DetachRemoteQuoteReq -> tweet_service.DetachRemoteQuoteRes
tweet_service.Tweet.FindDraftedMedia: tweet_service.AmongIds -> tweet_service.AmongIds
tweet_service.Tweet.FindFailedDrafts: tweet_service.AmongIds -> tweet_service.AmongIds
tweet_service.Tweet.FindImported: tweet_service.FindImportedReq -> tweet_service.FindImportedRes
tweet_service.Tweet.FindMarks: tweet_service.FindMarksReq -> tweet_service.FindMarksRes
tweet_service.Tweet.FindRemoteTweets: tweet_service.FindRemoteTweetsReq -> tweet_service.FindRemoteTweetsRes
tweet_service.Tweet.FindThreadMutes: tweet_service.FindThreadMutesReq -> tweet_service.FindThreadMutesRes
tweet_service.Tweet.FindUndone: tweet_service.FindUndoneReq -> tweet_service.FindUndoneRes
tweet_service.Tweet.FindUsersWithContent: tweet_service.FindUsersWithContentReq -> tweet_service.AmongIds
tweet_service.Tweet.GetAuthorTweets: tweet_service.GetAuthorTweetsReq -> tweet_service.GetAuthorTweetsRes
tweet_service.Tweet.GetBookmarkedIds: tweet_service.GetBookmarkedIdsReq -> tweet_service.GetBookmarkedIdsRes
tweet_service.Tweet.GetEarlierMedia: tweet_service.GetEarlierVersionsReq -> tweet_service.GetEarlierMediaRes
tweet_service.Tweet.GetEarlierVersions: tweet_service.GetEarlierVersionsReq -> tweet_service.GetEarlierVersionsRes
tweet_service.Tweet.GetInvolvedIds: tweet_service.GetInvolvedIdsReq -> tweet_service.GetInvolvedIdsRes
tweet_service.Tweet.GetLinks: tweet_service.GetLinksReq -> tweet_service.GetLinksRes
tweet_service.Tweet.GetOwnData: own_data.OwnDataReq -> own_data.OwnDataRes
tweet_service.Tweet.GetPublicEntries: tweet_service.GetPublicEntriesReq -> tweet_service.GetPublicEntriesRes
tweet_service.Tweet.GetReadableTweets: tweet_service.GetTweetsReq -> tweet_service.GetTweetsRes
tweet_service.Tweet.GetSiteId: tweet_service.GetSiteIdReq -> tweet_service.GetSiteIdRes
tweet_service.Tweet.GetTweets: tweet_service.GetTweetsReq -> tweet_service.GetTweetsRes
tweet_service.Tweet.GetTweetsByMedia: tweet_service.GetTweetsByMediaReq -> tweet_service.GetTweetsRes
tweet_service.Tweet.GetVoterIds: tweet_service.GetVoterIdsReq -> tweet_service.GetVoterIdsRes
tweet_service.Tweet.ImportBookmarks: tweet_service.ImportBookmarksReq -> tweet_service.ImportBookmarksRes
tweet_service.Tweet.ImportTweets: tweet_service.ImportTweetsReq -> tweet_service.ImportTweetsRes
tweet_service.Tweet.ListCollection: tweet_service.ListCollectionReq -> tweet_service.AmongIds
tweet_service.Tweet.ListTweets: tweet_service.ListTweetsReq -> tweet_service.ListTweetsRes
tweet_service.Tweet.ListWantedImages: tweet_service.ListWantedImagesReq -> tweet_service.ListWantedImagesRes
tweet_service.Tweet.MarkSensitive: tweet_service.MarkSensitiveReq -> tweet_service.MarkSensitiveRes
tweet_service.Tweet.RemovePreviews: tweet_service.RemovePreviewsReq -> tweet_service.RemovePreviewsRes
tweet_service.Tweet.RemoveTweets: tweet_service.RemoveTweetsReq -> tweet_service.RemoveTweetsRes
tweet_service.Tweet.SaveRemoteTweet: tweet_service.RemotePostStruct -> tweet_service.KnownPostStruct
tweet_service.Tweet.SaveRemoteTweets: tweet_service.SaveRemoteTweetsReq -> tweet_service.SaveRemoteTweetsRes
tweet_service.Tweet.SetRemotePins: tweet_service.SetRemotePinsReq -> tweet_service.SetRemotePinsRes
tweet_service.Tweet.SetRemoteReaction: tweet_service.SetRemoteReactionReq -> tweet_service.SetRemoteReactionRes
tweet_service.TweetStruct: message
tweet_service.TweetStruct.addressed_ids: optional string = 80
tweet_service.TweetStruct.bookmarked: optional bool = 14
tweet_service.TweetStruct.choices: repeated int32 = 61
tweet_service.TweetStruct.content: string = 3
tweet_service.TweetStruct.content_warning: string = 22
tweet_service.TweetStruct.created_at_ms: int64 = 9
tweet_service.TweetStruct.edited_at_ms: int64 = 21
tweet_service.TweetStruct.entities: tweet_service.EntitiesStruct = 25
tweet_service.TweetStruct.entry_id: string = 10
tweet_service.TweetStruct.id: string = 1
tweet_service.TweetStruct.imported: bool = 75
tweet_service.TweetStruct.is_preview_removed: bool = 84
tweet_service.TweetStruct.is_quote_requested: bool = 95
tweet_service.TweetStruct.language: string = 24
tweet_service.TweetStruct.liked: optional bool = 12
tweet_service.TweetStruct.link_preview: string = 83
tweet_service.TweetStruct.media: string = 28
tweet_service.TweetStruct.muted: optional bool = 16
tweet_service.TweetStruct.num_likes: int64 = 6
tweet_service.TweetStruct.num_quotes: int64 = 20
tweet_service.TweetStruct.num_replies: int64 = 7
tweet_service.TweetStruct.num_reposts: int64 = 8
tweet_service.TweetStruct.parent_deleted: bool = 5
tweet_service.TweetStruct.parent_id: string = 4
tweet_service.TweetStruct.parent_name: optional string = 82
tweet_service.TweetStruct.parent_url: optional string = 81
tweet_service.TweetStruct.parent_user_id: string = 18
tweet_service.TweetStruct.pinned: optional bool = 15
tweet_service.TweetStruct.poll: string = 60
tweet_service.TweetStruct.quote_detached: bool = 89
tweet_service.TweetStruct.quote_of: string = 19
tweet_service.TweetStruct.quote_policy: optional string = 88
tweet_service.TweetStruct.quote_user_id: string = 27
tweet_service.TweetStruct.reply_policy: optional string = 87
tweet_service.TweetStruct.reposted: optional bool = 13
tweet_service.TweetStruct.reposted_by_id: string = 11
tweet_service.TweetStruct.root_id: string = 26
tweet_service.TweetStruct.sensitive: bool = 23
tweet_service.TweetStruct.uri: string = 86
tweet_service.TweetStruct.url: string = 85
tweet_service.TweetStruct.user_id: string = 2
tweet_service.TweetStruct.visibility: string = 17
tweet_service.UrlStruct: message
tweet_service.UrlStruct.end: int32 = 3
tweet_service.UrlStruct.start: int32 = 2
tweet_service.UrlStruct.url: string = 1
tweet_service.WantedImageStruct: message
tweet_service.WantedImageStruct.key: uint64 = 1
tweet_service.WantedImageStruct.may_be_animated: bool = 3
tweet_service.WantedImageStruct.url: string = 2
tweet_service.proto: package tweet_service
tweets.Reads.count_tag_uses: operation
tweets.Reads.count_unread_conversations: operation
tweets.Reads.find_conversation: operation
tweets.Reads.find_remote_votes: temporary operation
tweets.Reads.get_auto_deletion: operation
tweets.Reads.get_context: operation
tweets.Reads.get_conversation: operation
tweets.Reads.get_deletion_start: operation
tweets.Reads.get_draft: operation
tweets.Reads.get_history: operation
tweets.Reads.get_preview_choice: operation
tweets.Reads.get_tag_histories: temporary operation
tweets.Reads.get_thread: operation
tweets.Reads.list_beyond_feed: operation
tweets.Reads.list_bookmarks: operation
tweets.Reads.list_conversations: operation
tweets.Reads.list_drafts: operation
tweets.Reads.list_liked: operation
tweets.Reads.list_likes: operation
tweets.Reads.list_of_hashtag: operation
tweets.Reads.list_of_user: operation
tweets.Reads.list_own: operation
tweets.Reads.list_public: operation
tweets.Reads.list_public_of_user: operation
tweets.Reads.list_quotes: operation
tweets.Reads.list_reposts: operation
tweets.Reads.list_scheduled: operation
tweets.Reads.list_trending_tweets: operation
tweets.Reads.list_trends: operation
tweets.Reads.list_voters: operation
tweets.Reads.look_up_linked: operation
tweets.Reads.look_up_tweets: operation
tweets.Reads.name_tags: operation
tweets.Reads.preview_auto_deletion: operation
tweets.Reads.search_tags: operation
tweets.Writes.bookmark: operation
tweets.Writes.change_conversation: operation
tweets.Writes.change_draft: operation
tweets.Writes.change_draft_with_recipient_ids: operation
tweets.Writes.change_policy: operation
tweets.Writes.delete: operation
tweets.Writes.delete_draft: operation
tweets.Writes.delete_with_delete_media: operation
tweets.Writes.detach_quote: operation
tweets.Writes.edit: operation
tweets.Writes.edit_with_keep_recipients: operation
tweets.Writes.edit_with_media_ids: operation
tweets.Writes.end_auto_deletion: operation
tweets.Writes.find_mentioned: operation
tweets.Writes.leave_quote: operation
tweets.Writes.like: operation
tweets.Writes.mark_conversation_read: operation
tweets.Writes.mute_thread: operation
tweets.Writes.pin: operation
tweets.Writes.post: operation
tweets.Writes.post_draft: operation
tweets.Writes.post_thread: operation
tweets.Writes.post_thread_with_recipient_ids: operation
tweets.Writes.post_with_quote_policy: operation
tweets.Writes.post_with_recipient_ids: operation
tweets.Writes.post_with_reply_policy: operation
tweets.Writes.remove_bookmark: operation
tweets.Writes.remove_link_preview: operation
tweets.Writes.reply: operation
tweets.Writes.reply_with_quote_policy: operation
tweets.Writes.reply_with_recipient_ids: operation
tweets.Writes.reply_with_reply_policy: operation
tweets.Writes.repost: operation
tweets.Writes.save_draft: operation
tweets.Writes.save_draft_with_recipient_ids: operation
tweets.Writes.schedule: operation
tweets.Writes.schedule_with_recipient_ids: operation
tweets.Writes.schedule_with_widest_visibility: operation
tweets.Writes.set_auto_deletion: operation
tweets.Writes.undo_repost: operation
tweets.Writes.unlike: operation
tweets.Writes.unmute_thread: operation
tweets.Writes.unpin: operation
tweets.Writes.vote: operation
tweets.Writes.withdraw_vote: operation
user_service.AlertModeratorsReq: message
user_service.AlertModeratorsReq.user_ids: repeated string = 1
user_service.AlertModeratorsRes: message
user_service.CheckPasswordReq: message
user_service.CheckPasswordReq.address: string = 3
user_service.CheckPasswordReq.family: string = 5
user_service.CheckPasswordReq.omits_password: bool = 4
user_service.CheckPasswordReq.password: string = 2
user_service.CheckPasswordReq.user_id: string = 1
user_service.CheckPasswordRes: message
user_service.ContactStruct: message
user_service.ContactStruct.blocked_at_ms: int64 = 3
user_service.ContactStruct.following: bool = 5
user_service.ContactStruct.is_gone: bool = 2
user_service.ContactStruct.is_remote: bool = 6
user_service.ContactStruct.refuses_new_chats: bool = 4
user_service.ContactStruct.user_id: string = 1
user_service.DeleteRemoteUserReq: message
user_service.DeleteRemoteUserReq.user_id: string = 1
user_service.FilterStruct: message
user_service.FilterStruct.action: string = 6
user_service.FilterStruct.contexts: repeated string = 5
user_service.FilterStruct.id: string = 1
user_service.FilterStruct.phrase: string = 3
user_service.FilterStruct.until_ms: int64 = 7
user_service.FilterStruct.user_id: string = 2
user_service.FilterStruct.whole_word: bool = 4
user_service.FindDeletedReq: message
user_service.FindDeletedReq.user_ids: repeated string = 1
user_service.FindDeletedRes: message
user_service.FindDeletedRes.user_ids: repeated string = 1
user_service.FindDiscoverableReq: message
user_service.FindDiscoverableReq.user_ids: repeated string = 1
user_service.FindDiscoverableRes: message
user_service.FindDiscoverableRes.user_ids: repeated string = 1
user_service.FindFollowedTagsReq: message
user_service.FindFollowedTagsReq.tags: repeated string = 1
user_service.FindFollowedTagsRes: message
user_service.FindFollowedTagsRes.tags: repeated string = 1
user_service.FindHiddenReq: message
user_service.FindHiddenReq.user_ids: repeated string = 1
user_service.FindHiddenReq.with_expired: bool = 2
user_service.FindHiddenReq.with_limited: bool = 45
user_service.FindHiddenRes: message
user_service.FindHiddenRes.as_of_us: int64 = 2
user_service.FindHiddenRes.user_ids: repeated string = 1
user_service.FindRelationsReq: message
user_service.FindRelationsReq.facts: repeated string = 3
user_service.FindRelationsReq.user_ids: repeated fixed64 = 2
user_service.FindRelationsReq.viewer_ids: repeated fixed64 = 1
user_service.FindRelationsRes: message
user_service.FindRelationsRes.relations: repeated user_service.RelationStruct = 1
user_service.FollowStruct: message
user_service.FollowStruct.created_at_ms: int64 = 4
user_service.FollowStruct.follower_id: string = 2
user_service.FollowStruct.following_id: string = 3
user_service.FollowStruct.id: string = 1
user_service.FollowedTagStruct: message
user_service.FollowedTagStruct.id: string = 1
user_service.FollowedTagStruct.tag: string = 2
user_service.FollowerIds: message
user_service.FollowerIds.follower_ids: repeated fixed64 = 2
user_service.FollowerIds.user_id: string = 1
user_service.GetBellsReq: message
user_service.GetBellsReq.cursor: fixed64 = 2
user_service.GetBellsReq.user_ids: repeated string = 1
user_service.GetBellsRes: message
user_service.GetBellsRes.follower_ids: repeated fixed64 = 2
user_service.GetBellsRes.user_ids: repeated fixed64 = 1
user_service.GetContactsRes: message
user_service.GetContactsRes.contacts: repeated user_service.ContactStruct = 1
user_service.GetFiltersReq: message
user_service.GetFiltersReq.user_ids: repeated string = 1
user_service.GetFiltersRes: message
user_service.GetFiltersRes.filters: repeated user_service.FilterStruct = 1
user_service.GetFollowedTagsReq: message
user_service.GetFollowedTagsReq.user_id: string = 1
user_service.GetFollowedTagsRes: message
user_service.GetFollowedTagsRes.tags: repeated user_service.FollowedTagStruct = 1
user_service.GetFollowerIdsReq: message
user_service.GetFollowerIdsReq.cursor: fixed64 = 2
user_service.GetFollowerIdsReq.limit: int32 = 3
user_service.GetFollowerIdsReq.other_user_ids: repeated string = 4
user_service.GetFollowerIdsReq.user_id: string = 1
user_service.GetFollowerIdsRes: message
user_service.GetFollowerIdsRes.follower_ids: repeated fixed64 = 1
user_service.GetFollowerIdsRes.next_cursor: fixed64 = 2
user_service.GetFollowerIdsRes.others: repeated user_service.FollowerIds = 3
user_service.GetFollowersReq: message
user_service.GetFollowersReq.cursor: string = 2
user_service.GetFollowersReq.ids_only: bool = 4
user_service.GetFollowersReq.limit: int32 = 3
user_service.GetFollowersReq.user_id: string = 1
user_service.GetFollowersRes: message
user_service.GetFollowersRes.follows: repeated user_service.FollowStruct = 1
user_service.GetFollowersRes.next_cursor: string = 2
user_service.GetFollowersRes.user_ids: repeated fixed64 = 3
user_service.GetListMemberIdsReq: message
user_service.GetListMemberIdsReq.list_id: string = 1
user_service.GetListMemberIdsReq.user_id: string = 2
user_service.GetListMemberIdsRes: message
user_service.GetListMemberIdsRes.member_ids: repeated fixed64 = 1
user_service.GetLocalProfilesReq: message
user_service.GetLocalProfilesReq.user_ids: repeated string = 1
user_service.GetLocalProfilesRes: message
user_service.GetLocalProfilesRes.profiles: repeated user_service.LocalProfileStruct = 1
user_service.GetPageLanguagesReq: message
user_service.GetPageLanguagesReq.user_ids: repeated string = 1
user_service.GetPageLanguagesRes: message
user_service.GetPageLanguagesRes.LanguagesEntry: message
user_service.GetPageLanguagesRes.LanguagesEntry.key: string = 1
user_service.GetPageLanguagesRes.LanguagesEntry.value: string = 2
user_service.GetPageLanguagesRes.languages: repeated user_service.GetPageLanguagesRes.LanguagesEntry = 1
user_service.GetRelationsReq: message
user_service.GetRelationsReq.user_ids: repeated string = 2
user_service.GetRelationsReq.viewer_id: string = 1
user_service.GetRelationsRes: message
user_service.GetRelationsRes.relations: repeated user_service.RelationStruct = 1
user_service.GetSiteNameReq: message
user_service.GetSiteNameRes: message
user_service.GetSiteNameRes.icon_digest: string = 2
user_service.GetSiteNameRes.name: string = 1
user_service.GetStandingsReq: message
user_service.GetStandingsReq.user_ids: repeated string = 1
user_service.GetStandingsReq.usernames: repeated string = 2
user_service.GetStandingsRes: message
user_service.GetStandingsRes.standings: repeated user_service.StandingStruct = 1
user_service.GetTagFollowerIdsReq: message
user_service.GetTagFollowerIdsReq.cursor: fixed64 = 3
user_service.GetTagFollowerIdsReq.limit: int32 = 4
user_service.GetTagFollowerIdsReq.tags: repeated string = 1
user_service.GetTagFollowerIdsReq.tweet_id: string = 2
user_service.GetTagFollowerIdsReq.user_ids: repeated fixed64 = 5
user_service.GetTagFollowerIdsRes: message
user_service.GetTagFollowerIdsRes.follow_ids: repeated fixed64 = 3
user_service.GetTagFollowerIdsRes.follower_ids: repeated fixed64 = 1
user_service.GetTagFollowerIdsRes.next_cursor: fixed64 = 2
user_service.GetUserReq: message
user_service.GetUserReq.user_id: string = 1
user_service.GetUserReq.username: string = 2
user_service.GetUserRes: message
user_service.GetUserRes.user: user_service.UserStruct = 2
user_service.GetUserRes.valid: bool = 1
user_service.GetUsersReq: message
user_service.GetUsersReq.user_ids: repeated string = 1
user_service.GetUsersReq.usernames: repeated string = 2
user_service.GetUsersRes: message
user_service.GetUsersRes.FormerUsernamesEntry: message
user_service.GetUsersRes.FormerUsernamesEntry.key: string = 1
user_service.GetUsersRes.FormerUsernamesEntry.value: string = 2
user_service.GetUsersRes.former_usernames: repeated user_service.GetUsersRes.FormerUsernamesEntry = 3
user_service.GetUsersRes.users: repeated user_service.UserStruct = 1
user_service.GetUsersRes.withheld_usernames: repeated string = 2
user_service.ImportPreferencesReq: message
user_service.ImportPreferencesReq.preferences: repeated user_service.OldPreferenceStruct = 2
user_service.ImportPreferencesReq.user_id: string = 1
user_service.ImportPreferencesRes: message
user_service.ImportPreferencesRes.refusals: repeated string = 1
user_service.ImportRelationsReq: message
user_service.ImportRelationsReq.relations: repeated user_service.OldRelationStruct = 2
user_service.ImportRelationsReq.user_id: string = 1
user_service.ImportRelationsRes: message
user_service.ImportRelationsRes.refusals: repeated string = 1
user_service.IncrementTweetsBatchReq: message
user_service.IncrementTweetsBatchReq.increments: repeated user_service.IncrementTweetsReq = 1
user_service.IncrementTweetsBatchRes: message
user_service.IncrementTweetsBatchRes.unknown_user_ids: repeated string = 1
user_service.IncrementTweetsReq: message
user_service.IncrementTweetsReq.delta: sint64 = 2
user_service.IncrementTweetsReq.idempotency_key: string = 3
user_service.IncrementTweetsReq.tweeted_on: string = 4
user_service.IncrementTweetsReq.user_id: string = 1
user_service.IncrementTweetsRes: message
user_service.IncrementTweetsRes.success: bool = 1
user_service.ListTweetCountsReq: message
user_service.ListTweetCountsReq.after_id: string = 1
user_service.ListTweetCountsReq.limit: int32 = 2
user_service.LocalProfileStruct: message
user_service.LocalProfileStruct.alias_uris: repeated string = 5
user_service.LocalProfileStruct.federates_from: int64 = 2
user_service.LocalProfileStruct.is_discoverable: bool = 4
user_service.LocalProfileStruct.is_suspended: bool = 3
user_service.LocalProfileStruct.moved_to_uri: string = 6
user_service.LocalProfileStruct.user: user_service.UserStruct = 1
user_service.MailRes: message
user_service.MailUnreadReq: message
user_service.MailUnreadReq.has_mentions: bool = 3
user_service.MailUnreadReq.has_messages: bool = 4
user_service.MailUnreadReq.notification_id: string = 2
user_service.MailUnreadReq.user_id: string = 1
user_service.MoveRemoteUserReq: message
user_service.MoveRemoteUserReq.is_notice_only: bool = 3
user_service.MoveRemoteUserReq.target_id: string = 2
user_service.MoveRemoteUserReq.user_id: string = 1
user_service.OldPreferenceStruct: message
user_service.OldPreferenceStruct.action: string = 5
user_service.OldPreferenceStruct.contexts: repeated string = 4
user_service.OldPreferenceStruct.duration: int64 = 6
user_service.OldPreferenceStruct.kind: string = 1
user_service.OldPreferenceStruct.text: string = 2
user_service.OldPreferenceStruct.whole_word: bool = 3
user_service.OldRelationStruct: message
user_service.OldRelationStruct.duration: uint64 = 5
user_service.OldRelationStruct.hides_notifications: bool = 3
user_service.OldRelationStruct.hides_reposts: bool = 8
user_service.OldRelationStruct.kind: string = 1
user_service.OldRelationStruct.list_name: string = 4
user_service.OldRelationStruct.note: string = 6
user_service.OldRelationStruct.notifies: bool = 7
user_service.OldRelationStruct.username: string = 2
user_service.ProfileFieldStruct: message
user_service.ProfileFieldStruct.name: string = 1
user_service.ProfileFieldStruct.value: string = 2
user_service.PruneRemoteUserRes: message
user_service.PruneRemoteUserRes.is_deleted: bool = 1
user_service.RefreshPicturesReq: message
user_service.RefreshPicturesReq.user_ids: repeated string = 1
user_service.RefreshPicturesRes: message
user_service.RelationStruct: message
user_service.RelationStruct.blocked_by: bool = 8
user_service.RelationStruct.blocking: bool = 7
user_service.RelationStruct.deleted: bool = 15
user_service.RelationStruct.domain_blocked_by: bool = 17
user_service.RelationStruct.domain_blocking: bool = 16
user_service.RelationStruct.filtering: bool = 50
user_service.RelationStruct.followed_by: bool = 3
user_service.RelationStruct.following: bool = 2
user_service.RelationStruct.has_remote_viewer: bool = 18
user_service.RelationStruct.hides_reposts: bool = 20
user_service.RelationStruct.ignored_by: bool = 12
user_service.RelationStruct.ignoring: bool = 11
user_service.RelationStruct.muted_until_ms: int64 = 10
user_service.RelationStruct.muting: bool = 9
user_service.RelationStruct.notifies: bool = 19
user_service.RelationStruct.requested: bool = 5
user_service.RelationStruct.requested_by: bool = 6
user_service.RelationStruct.suspended: bool = 14
user_service.RelationStruct.user_id: string = 1
user_service.RelationStruct.version: int64 = 4
user_service.RelationStruct.viewer_id: string = 13
user_service.RemoteProfileStruct: message
user_service.RemoteProfileStruct.bio: string = 5
user_service.RemoteProfileStruct.bot: bool = 8
user_service.RemoteProfileStruct.display_name: string = 4
user_service.RemoteProfileStruct.fields: repeated user_service.ProfileFieldStruct = 6
user_service.RemoteProfileStruct.handle: string = 2
user_service.RemoteProfileStruct.locked: bool = 7
user_service.RemoteProfileStruct.url: string = 3
user_service.RemoteProfileStruct.user_id: string = 1
user_service.RemoteUserRes: message
user_service.RemoveFollowsReq: message
user_service.RemoveFollowsReq.user_id: string = 1
user_service.RemoveFollowsRes: message
user_service.RemoveFollowsRes.found: bool = 1
user_service.RestrictReq: message
user_service.RestrictReq.action_id: string = 1
user_service.RestrictReq.by_moderator: bool = 5
user_service.RestrictReq.is_lifted: bool = 4
user_service.RestrictReq.kind: string = 3
user_service.RestrictReq.user_id: string = 2
user_service.RestrictRes: message
user_service.SessionStruct: message
user_service.SessionStruct.epoch: int64 = 2
user_service.SessionStruct.family: string = 3
user_service.SessionStruct.user_id: string = 1
user_service.SessionsStruct: message
user_service.SessionsStruct.sessions: repeated user_service.SessionStruct = 1
user_service.SetRemoteAvatarReq: message
user_service.SetRemoteAvatarReq.media_id: string = 2
user_service.SetRemoteAvatarReq.user_id: string = 1
user_service.SetRemoteRelationReq: message
user_service.SetRemoteRelationReq.is_undone: bool = 4
user_service.SetRemoteRelationReq.kind: string = 3
user_service.SetRemoteRelationReq.target_id: string = 2
user_service.SetRemoteRelationReq.user_id: string = 1
user_service.StandingStruct: message
user_service.StandingStruct.is_limited: bool = 5
user_service.StandingStruct.is_staff: bool = 3
user_service.StandingStruct.is_suspended: bool = 4
user_service.StandingStruct.is_unconfirmed: bool = 6
user_service.StandingStruct.user_id: string = 1
user_service.StandingStruct.username: string = 2
user_service.TweetCountStruct: message
user_service.TweetCountStruct.counted: uint32 = 3
user_service.TweetCountStruct.stored: sint64 = 2
user_service.TweetCountStruct.user_id: string = 1
user_service.TweetCounts: message
user_service.TweetCounts.counts: repeated user_service.TweetCountStruct = 1
user_service.User: service
user_service.User.AlertModerators: user_service.AlertModeratorsReq -> user_service.AlertModeratorsRes
user_service.User.CheckPassword: user_service.CheckPasswordReq -> user_service.CheckPasswordRes
user_service.User.CorrectTweetCounts: user_service.TweetCounts -> user_service.TweetCounts
user_service.User.DeleteRemoteUser: user_service.DeleteRemoteUserReq -> user_service.RemoteUserRes
user_service.User.FindDeleted: user_service.FindDeletedReq -> user_service.FindDeletedRes
user_service.User.FindDiscoverable: user_service.FindDiscoverableReq -> user_service.FindDiscoverableRes
user_service.User.FindEndedSessions: user_service.SessionsStruct -> user_service.SessionsStruct
user_service.User.FindFollowedTags: user_service.FindFollowedTagsReq -> user_service.FindFollowedTagsRes
user_service.User.FindHidden: user_service.FindHiddenReq -> user_service.FindHiddenRes
user_service.User.FindRelations: user_service.FindRelationsReq -> user_service.FindRelationsRes
user_service.User.GetBells: user_service.GetBellsReq -> user_service.GetBellsRes
user_service.User.GetContacts: user_service.GetRelationsReq -> user_service.GetContactsRes
user_service.User.GetFilters: user_service.GetFiltersReq -> user_service.GetFiltersRes
user_service.User.GetFollowedTags: user_service.GetFollowedTagsReq -> user_service.GetFollowedTagsRes
user_service.User.GetFollowerIds: user_service.GetFollowerIdsReq -> user_service.GetFollowerIdsRes
user_service.User.GetFollowers: user_service.GetFollowersReq -> user_service.GetFollowersRes
user_service.User.GetFollowing: user_service.GetFollowersReq -> user_service.GetFollowersRes
user_service.User.GetListMemberIds: user_service.GetListMemberIdsReq -> user_service.GetListMemberIdsRes
user_service.User.GetLocalProfiles: user_service.GetLocalProfilesReq -> user_service.GetLocalProfilesRes
user_service.User.GetOwnData: own_data.OwnDataReq -> own_data.OwnDataRes
user_service.User.GetPageLanguages: user_service.GetPageLanguagesReq -> user_service.GetPageLanguagesRes
user_service.User.GetRelations: user_service.GetRelationsReq -> user_service.GetRelationsRes
user_service.User.GetSiteName: user_service.GetSiteNameReq -> user_service.GetSiteNameRes
user_service.User.GetStandings: user_service.GetStandingsReq -> user_service.GetStandingsRes
user_service.User.GetTagFollowerIds: user_service.GetTagFollowerIdsReq -> user_service.GetTagFollowerIdsRes
user_service.User.GetUser: user_service.GetUserReq -> user_service.GetUserRes
user_service.User.GetUsers: user_service.GetUsersReq -> user_service.GetUsersRes
user_service.User.ImportPreferences: user_service.ImportPreferencesReq -> user_service.ImportPreferencesRes
user_service.User.ImportRelations: user_service.ImportRelationsReq -> user_service.ImportRelationsRes
user_service.User.IncrementTweets: user_service.IncrementTweetsReq -> user_service.IncrementTweetsRes
user_service.User.IncrementTweetsBatch: user_service.IncrementTweetsBatchReq -> user_service.IncrementTweetsBatchRes
user_service.User.ListTweetCounts: user_service.ListTweetCountsReq -> user_service.TweetCounts
user_service.User.MailUnread: user_service.MailUnreadReq -> user_service.MailRes
user_service.User.MoveRemoteUser: user_service.MoveRemoteUserReq -> user_service.RemoteUserRes
user_service.User.PruneRemoteUser: user_service.DeleteRemoteUserReq -> user_service.PruneRemoteUserRes
user_service.User.RefreshPictures: user_service.RefreshPicturesReq -> user_service.RefreshPicturesRes
user_service.User.RemoveFollows: user_service.RemoveFollowsReq -> user_service.RemoveFollowsRes
user_service.User.Restrict: user_service.RestrictReq -> user_service.RestrictRes
user_service.User.SaveRemoteUser: user_service.RemoteProfileStruct -> user_service.RemoteUserRes
user_service.User.SetRemoteAvatar: user_service.SetRemoteAvatarReq -> user_service.RemoteUserRes
user_service.User.SetRemoteRelation: user_service.SetRemoteRelationReq -> user_service.RemoteUserRes
user_service.User.WarnOfDeletion: user_service.WarnOfDeletionReq -> user_service.MailRes
user_service.UserStruct: message
user_service.UserStruct.avatar: string = 14
user_service.UserStruct.bio: string = 4
user_service.UserStruct.bot: bool = 10
user_service.UserStruct.created_at_ms: int64 = 8
user_service.UserStruct.display_name: string = 3
user_service.UserStruct.fields: repeated user_service.ProfileFieldStruct = 13
user_service.UserStruct.header: string = 15
user_service.UserStruct.hides_follows: bool = 16
user_service.UserStruct.hides_from_search: bool = 24
user_service.UserStruct.id: string = 1
user_service.UserStruct.last_tweeted_on: string = 17
user_service.UserStruct.left_at_ms: int64 = 22
user_service.UserStruct.limited: bool = 45
user_service.UserStruct.location: string = 12
user_service.UserStruct.locked: bool = 9
user_service.UserStruct.moved_to_id: string = 23
user_service.UserStruct.num_followers: int64 = 6
user_service.UserStruct.num_following: int64 = 7
user_service.UserStruct.num_tweets: int64 = 5
user_service.UserStruct.quote_policy: optional string = 20
user_service.UserStruct.renamed_at_ms: int64 = 21
user_service.UserStruct.reply_policy: optional string = 19
user_service.UserStruct.url: string = 18
user_service.UserStruct.username: string = 2
user_service.UserStruct.website: string = 11
user_service.WarnOfDeletionReq: message
user_service.WarnOfDeletionReq.user_id: string = 1
user_service.proto: package user_service
