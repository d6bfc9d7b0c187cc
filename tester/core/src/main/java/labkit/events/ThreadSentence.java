package labkit.events;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A sentence about server threads. It is stored in parts, so that each view can name the threads in
 * its own way and find their servers without parsing text.
 */
public record ThreadSentence(List<Part> parts) {

  public sealed interface Part {}

  public record Words(String text) implements Part {}

  /** A thread, with its name within its server and its name across the cluster. */
  public record ServerThread(int server, String name, String fullName) implements Part {}

  public ThreadSentence {
    parts = List.copyOf(parts);
  }

  /** Joins strings and threads into a sentence. */
  public static ThreadSentence of(Object... parts) {
    return new ThreadSentence(
        Stream.of(parts)
            .map(part -> part instanceof Part known ? known : new Words(part.toString()))
            .toList());
  }

  public String text() {
    return text(ServerThread::fullName);
  }

  public String text(Function<ServerThread, String> nameOf) {
    return parts.stream()
        .map(part ->
            switch (part) {
              case Words(String text) -> text;
              case ServerThread thread -> nameOf.apply(thread);
            })
        .collect(Collectors.joining());
  }

  /** The servers whose threads the sentence names, without duplicates, in order. */
  public List<Integer> servers() {
    return parts.stream()
        .flatMap(part -> part instanceof ServerThread thread ? Stream.of(thread) : Stream.empty())
        .map(ServerThread::server)
        .filter(server -> server != Caller.TESTER)
        .distinct()
        .toList();
  }
}
