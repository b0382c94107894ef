"""The result of a batch."""

from dataclasses import dataclass, field

from archives.reading.records import Problem, Record, problem


@dataclass(slots=True)
class Outcome:
    used: int = 0  # records that are in the account now, even if they were there before
    problems: list[Problem] = field(default_factory=list)

    def add(self, record: Record, refusal: str | None) -> None:
        if refusal:
            self.report(record, refusal)
        else:
            self.used += 1

    def report(self, record: Record, cause: str) -> None:
        self.problems.append(problem(record.where, record.text, cause))
