package simulated.races;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;

/** Ways to use a static field, by its name. Each use gets another number. */
@SuppressWarnings({"ImmutableEnumChecker", "NonFinalStaticField"})
public final class StaticFields {

  private static final AtomicLong COUNTER = new AtomicLong();
  private static final Map<Integer, String> MAP = new ConcurrentHashMap<>();
  private static final List<Integer> WRAPPED = Collections.synchronizedList(new ArrayList<>());
  private static final LinkedBlockingQueue<Integer> MAILBOX = new LinkedBlockingQueue<>();
  private static final int[] ARRAY = new int[3];
  private static final List<Node> NESTED = List.of(new Node());
  private static long primitive;

  private static final int[] TABLE = {1, 2, 3};
  private static final Map<String, Integer> LOOKUP = new HashMap<>(Map.of("a", 1));
  private static final Node CYCLE = new Node();
  private static final Random RANDOM = new Random();
  private static final Logger LOGGER = Logger.getLogger("quiet");
  private static final Executor EXECUTOR = Executors.newVirtualThreadPerTaskExecutor();
  private static final ThreadLocal<Integer> PER_THREAD = new ThreadLocal<>();
  private static boolean isDebugging = true;

  private enum Registry {
    SINGLETON;

    private int count;
  }

  private static final class Node {
    private final Node next = this;
    private int count;
  }

  private StaticFields() {}

  /** Returns what it has read or computed. */
  public static Object use(String field, int number) {
    return switch (field) {
      case "COUNTER" -> COUNTER.incrementAndGet();
      case "MAP" -> MAP.merge(number, "a", String::concat);
      case "WRAPPED" -> WRAPPED.add(number);
      case "MAILBOX" -> number == 0 ? MAILBOX.add(number) : MAILBOX.remove();
      case "ARRAY" -> ARRAY[number]++;
      case "NESTED" -> NESTED.getFirst().count++;
      case "SINGLETON" -> Registry.SINGLETON.count++;
      case "primitive" -> primitive++;
      case "TABLE" -> TABLE[number];
      case "LOOKUP" -> LOOKUP.keySet().contains("b");
      case "CYCLE" -> CYCLE.next.count;
      case "RANDOM" -> RANDOM.nextInt();
      case "isDebugging" -> isDebugging;
      case "services" -> {
        LOGGER.fine("hello");
        EXECUTOR.execute(() -> {});
        PER_THREAD.set(number);
        yield number;
      }
      default -> throw new IllegalArgumentException(field);
    };
  }
}
