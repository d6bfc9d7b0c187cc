package labkit.events;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A sentence about threads of servers. It is kept in parts so that each view can name the threads
 * in its own way and nobody has to parse text to find the servers.
 */
public record ThreadSentence(List<Part> parts) {

  public sealed interface Part {}

  public record Words(String text) implements Part {}

  /** A thread with its name within its server, and among all servers, as printed. */
  public record ServerThread(int server, String name, String fullName) implements Part {}

  public ThreadSentence {
    parts = List.copyOf(parts);
  }

  /** A sentence of texts and threads. */
  public static ThreadSentence of(Object... parts) {
    return new ThreadSentence(
        Stream.of(parts)
            .map(part -> part instanceof Part known ? known : new Words(part.toString()))
            .toList());
  }

  public String text() {
    return text(ServerThread::fullName);
  }

  /** The sentence with threads named by {@code nameOf}. */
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
