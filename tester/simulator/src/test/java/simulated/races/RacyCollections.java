package simulated.races;

import static simulated.races.Both.program;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import simulated.Threads.Code;

/** Programs that share collections that are not thread-safe. */
public final class RacyCollections {

  private final List<Integer> list = new ArrayList<>();
  private final List<Integer> pair = new ArrayList<>(List.of(2, 1));
  private final Map<String, Integer> map = new HashMap<>();
  private final Map<String, Integer> single = new HashMap<>(Map.of("a", 1));

  public Map<String, Code> lists() {
    List<Integer> view = Collections.unmodifiableList(list);
    Consumer<Integer> adds = list::add;
    Function<List<Integer>, Integer> sizes = List::size;
    Code add = () -> list.add(1);
    return Map.ofEntries(
        program("addAndSize", add, () -> list.size()),
        program("loopAndSet", () -> iterate(pair), () -> pair.set(0, 5)),
        program("getAndSet", () -> pair.get(1), () -> pair.set(1, 5)),
        program("iteratorRemoves", this::removeByIterator, () -> pair.size()),
        program("sortedInPlace", () -> Collections.sort(pair), () -> pair.get(0)),
        program("unmodifiableView", add, () -> view.size()),
        program("methodReference", () -> adds.accept(1), () -> adds.accept(2)),
        program("unboundMethodReference", add, () -> sizes.apply(list)),
        program("copyConstructor", add, () -> new ArrayList<>(list)),
        program("copyOf", add, () -> List.copyOf(list)),
        program("addAllOfIt", add, () -> new HashSet<Integer>().addAll(list)),
        program("stream", add, () -> list.stream().mapToInt(each -> each).sum()),
        program("valueOf", add, () -> String.valueOf(list)),
        program("concatenation", add, () -> ("all: " + list).length()));
  }

  public Map<String, Code> maps() {
    Collection<Integer> values = single.values();
    Map<String, Integer> tree = new TreeMap<>();
    TreeMap<String, Integer> whole = new TreeMap<>();
    Map<String, Integer> part = whole.headMap("m");
    Map<String, Integer> linked = new LinkedHashMap<>(Map.of("a", 1));
    return Map.ofEntries(
        program("valuesOfMap", () -> single.put("b", 4), () -> iterate(values)),
        program("putAndGet", () -> map.put("a", 4), () -> map.get("b")),
        program("sameKey", () -> single.put("a", 4), () -> single.get("a")),
        program("treeMap", () -> tree.put("a", 4), () -> tree.containsKey("b")),
        program("partOfAMap", () -> part.size(), () -> whole.put("b", 5)),
        program("linkedHashMap", () -> linked.remove("a"), () -> linked.forEach((_, _) -> {})),
        program("formatted", () -> map.put("a", 1), () -> String.format("%s of %d", map, 1)),
        program(
            "computeIfAbsent",
            () -> map.computeIfAbsent("a", _ -> 1),
            () -> map.computeIfAbsent("b", _ -> 2)));
  }

  public Map<String, Code> others() {
    class Log extends ArrayList<String> {
      private static final long serialVersionUID = 1;
    }
    Log log = new Log();
    Set<String> set = new HashSet<>();
    Deque<String> deque = new ArrayDeque<>();
    LinkedList<String> linked = new LinkedList<>();
    PriorityQueue<Integer> queue = new PriorityQueue<>();
    StringBuilder text = new StringBuilder();
    return Map.ofEntries(
        program("subclass", () -> log.add("a"), () -> log.size()),
        program("set", () -> set.add("a"), () -> set.contains("a")),
        program("deque", () -> deque.addLast("a"), () -> deque.pollFirst()),
        program("linkedList", () -> linked.addFirst("a"), () -> linked.isEmpty()),
        program("priorityQueue", () -> queue.offer(1), () -> queue.peek()),
        program("stringBuilder", () -> text.append("x"), () -> text.append("y")),
        program("stringBuilderRead", () -> text.append("x"), () -> text.toString()));
  }

  private static void iterate(Collection<Integer> all) throws InterruptedException {
    for (int each : all) {
      Thread.sleep(each);
    }
  }

  private void removeByIterator() {
    var all = pair.iterator();
    all.next();
    all.remove();
  }
}
