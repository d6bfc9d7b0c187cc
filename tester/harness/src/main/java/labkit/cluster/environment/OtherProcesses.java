package labkit.cluster.environment;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * The other processes in which code under test runs for one test. They are asked where their
 * threads are.
 *
 * <p>Threading: any thread.
 */
public final class OtherProcesses {

  private record Answer(String name, Optional<String> places, boolean isMissing) {}

  /** Enough time, because the kit answers on a thread of its own. */
  private static final Duration LIMIT = Duration.ofSeconds(2);

  private static final String MISSING =
      " is not responding: its process has stopped or is very busy";

  private final List<ProcessControl> members = new CopyOnWriteArrayList<>();

  public void add(ProcessControl member) {
    members.add(member);
  }

  public void remove(ProcessControl member) {
    members.remove(member);
  }

  /** Where the threads of a process are, as the end of a sentence; empty if that is not known. */
  public String placesOf(String name) {
    return members.stream()
        .filter(member -> member.toString().equals(name))
        .flatMap(member -> ask(member).places.stream())
        .filter(places -> !places.isEmpty())
        .map("; its threads: "::concat)
        .findFirst()
        .orElse("");
  }

  /** A line for each process that tells where its threads are. */
  public List<String> describe() {
    return askAll()
        .flatMap(answer ->
            answer.isMissing
                ? Stream.of(answer.name + MISSING)
                : answer.places.map(places -> answer.name + ": " + places).stream())
        .toList();
  }

  /** A line for each process that does not answer. */
  public List<String> notes() {
    return askAll()
        .filter(Answer::isMissing)
        .map(answer -> "note: " + answer.name + MISSING)
        .toList();
  }

  private Stream<Answer> askAll() {
    List<CompletableFuture<Answer>> answers =
        members.stream()
            .map(member ->
                CompletableFuture.supplyAsync(
                    () -> ask(member), task -> Thread.ofVirtual().start(task)))
            .toList();
    return answers.stream().map(CompletableFuture::join);
  }

  private static Answer ask(ProcessControl member) {
    Optional<String> places = Optional.empty();
    boolean isMissing = false;
    try {
      places = member.places(LIMIT);
    } catch (TimeoutException _) {
      isMissing = true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return new Answer(member.toString(), places, isMissing);
  }
}
