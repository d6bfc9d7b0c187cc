package labkit.checker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import labkit.checker.ModelSearch.DeadEnd;
import labkit.events.OneLine;

/** Describes why a {@link ModelSearch} failed, in less than a screen. */
final class ModelExplainer {

  private static final int MAX_PRECEDING = 4;
  private static final int MAX_OVERLAPPING = 3;
  private static final int MAX_VALUE_LENGTH = 48;
  private static final int MAX_STATE_LENGTH = 100;

  private ModelExplainer() {}

  static <S, I, O> ModelVerdict.Illegal explain(GuardedModel<S, I, O> model, DeadEnd<S, I, O> end) {
    List<Operation<I, O>> operations = end.partition().operations;
    Operation<I, O> culprit = operations.get(end.culprit());
    int length = end.order().size();
    List<Operation<I, O>> preceding =
        end.order().subList(Math.max(0, length - MAX_PRECEDING), length).stream()
            .map(operations::get)
            .toList();
    List<Operation<I, O>> overlapping = overlapping(end);
    List<Operation<I, O>> others = overlapping.stream().limit(MAX_OVERLAPPING).toList();
    List<Operation<I, O>> listed = new ArrayList<>(preceding);
    listed.addAll(others);
    listed.add(culprit);
    HistoryFormatter formatter = HistoryFormatter.forOperations(listed);
    O found = culprit.output().orElseThrow();
    O expected = model.stepTwice(end.state(), culprit.input()).output();

    List<String> lines = new ArrayList<>();
    List<String> argument = new ArrayList<>();
    BiConsumer<String, List<Operation<I, O>>> step =
        (sentence, cited) -> {
          argument.add(sentence);
          lines.add(cited.isEmpty() ? sentence : sentence + ":");
          cited.forEach(operation -> lines.add(line(formatter, operation)));
        };
    step.accept(
        "client %d's %s returned %s, which no order of the operations%s explains"
            .formatted(culprit.client(), show(culprit.input()), show(found), in(end.partition())),
        List.of());
    if (length > 0) {
      step.accept(
          "the longest legal order has %s before it%s"
              .formatted(count(length), length > MAX_PRECEDING ? ", ending with" : ""),
          preceding);
    }
    step.accept(
        (length > 0 ? "the model's state is then " : "the model's initial state is ")
            + OneLine.of(text(end.state()), MAX_STATE_LENGTH),
        List.of());
    step.accept(contrast(expected, found), List.of(culprit));
    if (!others.isEmpty()) {
      step.accept(
          "%s overlapped it, but cannot account for the difference"
              .formatted(count(overlapping.size())),
          others);
    }
    return new ModelVerdict.Illegal(lines, argument, listed.stream().map(Operation::id).toList());
  }

  static ModelVerdict.Undecided explainUndecided(Partition<?, ?> partition) {
    return new ModelVerdict.Undecided(
        """
        linearizability is undecided: the search exceeded its budget
        no violation was found among %s%s (%d pending), but not every order was tried
        the test needs fewer concurrent clients, fewer pending calls, smaller states, or Model.partition\
        """
            .formatted(count(partition.operations.size()), in(partition), partition.pending()));
  }

  /** The operations outside the best order that could have taken effect before the culprit. */
  private static <I, O> List<Operation<I, O>> overlapping(DeadEnd<?, I, O> end) {
    BitSet placed = new BitSet();
    end.order().forEach(placed::set);
    placed.set(end.culprit());
    Partition<I, O> partition = end.partition();
    return IntStream.range(0, partition.operations.size())
        .filter(i -> !placed.get(i) && partition.mayPrecede(i, end.culprit()))
        .mapToObj(partition.operations::get)
        .toList();
  }

  /** Keeps the difference visible, even if it comes late in a long value or is only in the type. */
  private static String contrast(Object expected, Object found) {
    String first = text(expected);
    String second = text(found);
    int common = Arrays.mismatch(first.toCharArray(), second.toCharArray());
    if (common < 0) {
      first = "(" + expected.getClass().getSimpleName() + ") " + first;
      second = "(" + found.getClass().getSimpleName() + ") " + second;
    } else if (common > MAX_VALUE_LENGTH / 2
        && Math.max(first.length(), second.length()) > MAX_VALUE_LENGTH) {
      first = "…" + first.substring(common - MAX_VALUE_LENGTH / 2);
      second = "…" + second.substring(common - MAX_VALUE_LENGTH / 2);
    }
    return "expected " + show(first) + ", but found " + show(second);
  }

  private static String line(HistoryFormatter formatter, Operation<?, ?> operation) {
    String output = operation.output().map(ModelExplainer::show).orElse("no reply");
    return formatter.line(operation, show(operation.input()) + " -> " + output);
  }

  private static String in(Partition<?, ?> partition) {
    return partition.key.equals("") ? "" : " in partition " + show(partition.key);
  }

  private static String count(int operations) {
    return operations + (operations == 1 ? " operation" : " operations");
  }

  private static String show(Object value) {
    return OneLine.of(text(value), MAX_VALUE_LENGTH);
  }

  private static String text(Object value) {
    return value.equals("") ? "\"\"" : value.toString();
  }
}
