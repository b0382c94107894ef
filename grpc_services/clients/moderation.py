"""The gRPC client of the moderation service."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from functools import cache
from itertools import batched

from grpc_services.channels import channel
from grpc_services.clients.calls import call, call_batches
from grpc_services.generated import moderation_service_pb2 as pb
from grpc_services.generated.moderation_service_pb2_grpc import ModerationStub

SERVICE = "moderation"
# This many of the longest reports fit into one gRPC message.
MAX_REPORTS = 500


@dataclass(frozen=True, slots=True, kw_only=True)
class ForwardedReport:
    """The facts of a report that another server may learn, which exclude the reporter."""

    user_id: int  # the reported person
    tweet_ids: tuple[int, ...]
    comment: str


def receive_report(
    *, host: str, key: str, user_id: int, tweet_ids: Collection[int], comment: str
) -> None:
    """Files another server's report, once for each host and key.

    The caller must check that the host may read the tweets. Raises `TooMany` beyond the host's
    daily limit, and `NotFound` unless the user is local and active.
    """
    request = pb.ReceiveReportReq(
        host=host, key=key, user_id=str(user_id), tweet_ids=map(str, tweet_ids), comment=comment
    )
    call(stub().ReceiveReport, request, SERVICE)


def get_steps(entry_ids: Collection[int]) -> dict[int, str]:
    """Returns the step of each log entry, such as `warn` or `undo`."""
    responses = call_batches(
        stub().GetSteps, lambda ids: pb.GetStepsReq(ids=map(str, ids)), entry_ids, SERVICE
    )
    return {int(id): step for response in responses for id, step in response.steps.items()}


def get_forwarded_reports(ids: Collection[int]) -> dict[int, ForwardedReport]:
    """Returns the reports by id, without those that are deleted or not meant for forwarding."""
    requests = (
        pb.GetForwardedReportsReq(ids=map(str, batch)) for batch in batched(ids, MAX_REPORTS)
    )
    return {
        int(report.id): ForwardedReport(
            user_id=int(report.user_id),
            tweet_ids=tuple(map(int, report.tweet_ids)),
            comment=report.comment,
        )
        for request in requests
        for report in call(stub().GetForwardedReports, request, SERVICE).reports
    }


def find_reported_tweets(tweet_ids: Collection[int]) -> set[int]:
    """Returns the tweets that appear in a report, be it open or closed."""
    responses = call_batches(stub().FindReportedTweets, _request_reported, tweet_ids, SERVICE)
    return {int(id) for response in responses for id in response.ids}


def find_reported_users(user_ids: Collection[int]) -> set[int]:
    """Returns the users who were ever reported or moderated."""
    responses = call_batches(stub().FindReportedUsers, _request_reported, user_ids, SERVICE)
    return {int(id) for response in responses for id in response.ids}


def _request_reported(ids: Iterable[int]) -> pb.FindReportedReq:
    return pb.FindReportedReq(ids=map(str, ids))


def find_reported_media(media_ids: Collection[int]) -> set[int]:
    """Returns the uploads that appear in a report. Their files must be kept for moderators."""
    responses = call_batches(
        stub().FindReportedMedia,
        lambda ids: pb.FindReportedMediaReq(media_ids=map(str, ids)),
        media_ids,
        SERVICE,
    )
    return {int(id) for response in responses for id in response.media_ids}


def count_waiting(*, except_id: int | None) -> tuple[int, int]:
    """Counts the reported accounts and the appeals in the queue, leaving out `except_id`."""
    request = pb.CountWaitingReq(except_id=str(except_id or ""))
    response = call(stub().CountWaiting, request, SERVICE)
    return response.num_reported, response.num_appeals


@cache
def stub() -> ModerationStub:
    return ModerationStub(channel(SERVICE))
