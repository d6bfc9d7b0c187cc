package labkit.viewer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.OneLine;
import labkit.events.OperationText;
import labkit.events.RecordedEvent;
import labkit.timeline.RecordedRpc;
import labkit.timeline.Timeline;
import labkit.timeline.service.Attempt;
import labkit.timeline.service.Entry;
import labkit.timeline.service.Finding;
import labkit.timeline.service.LoggedRequest;
import labkit.timeline.service.LoggedRequest.Effect;
import labkit.timeline.service.ServiceHistory;
import org.apache.commons.lang3.StringUtils;

/** Converts a {@link ServiceHistory} to {@link ServiceData}. */
final class PageService {

  private static final int NONE = -1;
  private static final int MAX_CANDIDATES = 3;
  private static final int MAX_SENTENCE_LENGTH = 300;
  private static final int MAX_PROOF_LINES = 12;

  /** An operation as the checker lists it, at the end of a line. The page draws it instead. */
  private static final Pattern OPERATION = Pattern.compile("client -?\\d+  \\S+ \\.\\. .*");

  private PageService() {}

  /** {@code shown} lists the RPCs on the page, to which the result's indexes refer. */
  static ServiceData toData(
      Timeline timeline,
      ServiceHistory history,
      List<RecordedRpc> shown,
      Optional<Integer> guilty) {
    return new ServiceData(
        history.log().stream().map(it -> entry(history, it)).toList(),
        history.knownThrough(),
        attempts(history, shown),
        history.restores(),
        history.findings().stream().map(PageService::finding).toList(),
        guilty.orElse(NONE),
        timeline.linearizabilityViolation().map(PageService::proof).orElse(List.of()));
  }

  private static ServiceData.Entry entry(ServiceHistory history, LoggedRequest logged) {
    Entry entry = logged.entry();
    Optional<KvOperation> put =
        logged.request() instanceof KvOperation it && it.isPut()
            ? Optional.of(it)
            : Optional.empty();
    Optional<Effect> write = logged.effect().filter(Effect::isWrite);
    return new ServiceData.Entry(
        entry.group(),
        entry.index(),
        entry.term(),
        OneLine.of(history.names().label(logged.request())),
        PageBuilder.shortenKey(logged.request().key()),
        put.map(it -> Long.toString(it.version())).orElse(null),
        logged.effect().map(it -> history.names().describeResult(it.result())).orElse(null),
        write.map(Effect::newVersion).orElse(null),
        write.flatMap(_ -> put).map(it -> OperationText.quoted(it.value())).orElse(null),
        entry.seenMicros(),
        entry.settled().map(RecordedEvent::micros).orElse((long) NONE),
        entry.isCommitted(),
        logged.operation().orElse(NONE));
  }

  private static List<ServiceData.Attempt> attempts(
      ServiceHistory history, List<RecordedRpc> shown) {
    if (history.attempts().isEmpty()) {
      return List.of();
    }
    Map<RecordedRpc, Integer> messages = indexesOf(shown);
    Map<LoggedRequest, Integer> entries = indexesOf(history.log());
    Set<Attempt> wrong =
        history.findings().stream()
            .flatMap(it -> Optional.ofNullable(it.wrongAttempt()).stream())
            .collect(Collectors.toSet());
    List<ServiceData.Attempt> attempts = new ArrayList<>();
    for (Attempt attempt : history.attempts()) {
      List<LoggedRequest> candidates = attempt.candidates();
      if (!candidates.isEmpty() || wrong.contains(attempt)) {
        attempts.add(
            new ServiceData.Attempt(
                attempt.operation(),
                attempt.rpc().map(messages::get).orElse(NONE),
                attempt.server(),
                attempt.deliveredMicros(),
                attempt.isCopy(),
                candidates.size() > MAX_CANDIDATES
                    ? List.of()
                    : candidates.stream().map(it -> entries.getOrDefault(it, NONE)).toList(),
                attempt.isMatched(),
                wrong.contains(attempt)));
      }
    }
    return attempts;
  }

  private static <T> Map<T, Integer> indexesOf(List<T> list) {
    Map<T, Integer> indexes = new HashMap<>();
    list.forEach(element -> indexes.put(element, indexes.size()));
    return indexes;
  }

  private static ServiceData.Finding finding(Finding finding) {
    return new ServiceData.Finding(
        finding.operation(),
        Optional.ofNullable(finding.wrongAttempt()).map(Attempt::server).orElse(NONE),
        finding.sentences().stream().map(it -> OneLine.of(it, MAX_SENTENCE_LENGTH)).toList(),
        finding.indexes(),
        finding.restore());
  }

  /**
   * The sentences between the explanation's title and its last operation, after which come hints.
   */
  private static List<String> proof(Event.NotLinearizable verdict) {
    List<String> lines = verdict.explanation();
    int end = lines.size();
    for (int i = 0; i < lines.size(); i++) {
      end = OPERATION.matcher(lines.get(i)).find() ? i + 1 : end;
    }
    // The last step of a chain may cite no operation.
    while (end < lines.size() && lines.get(end).startsWith(" ")) {
      end++;
    }
    return lines.subList(0, end).stream()
        .skip(1)
        .map(line -> StringUtils.stripEnd(OPERATION.matcher(line).replaceFirst("").strip(), ":"))
        .filter(line -> !line.isEmpty())
        .limit(MAX_PROOF_LINES)
        .map(line -> OneLine.of(line, MAX_SENTENCE_LENGTH))
        .toList();
  }
}
