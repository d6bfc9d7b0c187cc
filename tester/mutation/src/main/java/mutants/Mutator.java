package mutants;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.Tree.Kind;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import labkit.mutation.MutantSwitch;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Plants every {@link MechanicalMutant} of a source file at once, each behind a call to {@link
 * MutantSwitch}. docs/contributors/mutants.md lists the operators.
 */
final class Mutator extends TreeScanner<@Nullable Void, @Nullable Void> {

  private static final String SWITCH = MutantSwitch.class.getName() + ".";

  /** Without these calls, the code would not compile, merely log less, or unbalance a lock. */
  private static final Pattern KEPT_CALL =
      Pattern.compile("(this\\(|super\\(|Trace\\.).*|.*\\.(lock|lockInterruptibly|unlock)\\(\\);");

  /** The code after such a test would not compile without the variable that it binds. */
  private static final Pattern BINDING = Pattern.compile("instanceof [\\w.]+( \\w|\\()");

  private static final Set<Kind> CONNECTIVES = Set.of(Kind.CONDITIONAL_AND, Kind.CONDITIONAL_OR);
  private static final Set<Kind> BRANCHES = Set.of(Kind.IF, Kind.WHILE_LOOP, Kind.DO_WHILE_LOOP);

  private static final Map<Kind, Boundary> BOUNDARIES =
      Map.of(
          Kind.LESS_THAN, new Boundary("<", "<=", -1),
          Kind.LESS_THAN_EQUAL, new Boundary("<=", "<", 1),
          Kind.GREATER_THAN, new Boundary(">", ">=", 1),
          Kind.GREATER_THAN_EQUAL, new Boundary(">=", ">", -1));

  /** See {@link MutantSwitch#compare}. */
  private record Boundary(String original, String mutated, int tieBreak) {}

  private record Edit(int start, int end, String replacement) {}

  private final CompilationUnitTree unit;
  private final SourcePositions positions;
  private final List<MechanicalMutant> mutants;
  private final List<Edit> edits = new ArrayList<>();

  private final Map<String, Integer> occurrences = new HashMap<>();

  /** The trees around the current one, innermost first, not counting parentheses. */
  private final Deque<Tree> ancestors = new ArrayDeque<>();

  private Mutator(String source, List<MechanicalMutant> mutants) throws IOException {

    this.mutants = mutants;
    JavacTask task = parserOf(source);
    unit = task.parse().iterator().next();
    positions = Trees.instance(task).getSourcePositions();
    ancestors.push(unit);
  }

  static JavacTask parserOf(String source) {
    var files =
        List.of(SimpleJavaFileObject.forSource(URI.create("string:///Source.java"), source));
    return (JavacTask)
        ToolProvider.getSystemJavaCompiler()
            .getTask(null, null, null, List.of("-proc:none"), null, files);
  }

  /** Returns the mutated source, and appends its mutants to the list. An ID is a list index. */
  static String plant(String source, List<MechanicalMutant> mutants) throws IOException {
    Mutator mutator = new Mutator(source, mutants);
    mutator.scan(mutator.unit.getTypeDecls(), null);
    // The sort is stable, so edits at the same position stay properly nested.
    mutator.edits.sort(Comparator.comparingInt(Edit::start).thenComparingInt(Edit::end));
    StringBuilder mutated = new StringBuilder(source);
    for (Edit edit : mutator.edits.reversed()) {
      mutated.replace(edit.start, edit.end, edit.replacement);
    }
    return mutated.toString();
  }

  @Override
  public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
    if (tree == null || tree instanceof ParenthesizedTree || end(tree) < 0) {
      return super.scan(tree, null);
    }
    // Each operator opens its code before the tree, and returns the text that closes it.
    String closing = removeStatement(tree) + forceCondition(tree);
    closing = moveBoundary(tree) + closing;
    dropOne(tree);
    dropLimit(tree);
    ancestors.push(tree);
    super.scan(tree, null);
    ancestors.pop();
    insert(end(tree), closing);
    return null;
  }

  // ---- The operators.

  private String removeStatement(Tree tree) {
    boolean isRemovable =
        switch (tree) {
          case ExpressionStatementTree statement ->
              !(ancestors.element() instanceof ForLoopTree)
                  && !KEPT_CALL.matcher(text(tree)).matches()
                  && !assignsFinalField(statement.getExpression());
          case ReturnTree exit -> exit.getExpression() == null;
          default -> false;
        };
    if (!isRemovable) {
      return "";
    }
    int id = add("remove " + StringUtils.stripEnd(text(tree), ";"));
    insert(start(tree), "{ if (!%strigger(%d)) ".formatted(SWITCH, id));
    return " }";
  }

  private boolean assignsFinalField(ExpressionTree expression) {
    if (!(expression instanceof AssignmentTree assignment)) {
      return false;
    }
    String name = text(assignment.getVariable()).replace("this.", "");
    return ancestors.stream()
        .filter(ClassTree.class::isInstance)
        .flatMap(type -> ((ClassTree) type).getMembers().stream())
        .anyMatch(member ->
            member instanceof VariableTree field
                && field.getName().contentEquals(name)
                && field.getModifiers().getFlags().contains(Modifier.FINAL));
  }

  /** In {@code a && b}, forces each operand to true and the whole to false; the reverse for ||. */
  private String forceCondition(Tree tree) {
    if (!isCondition(tree) || tree instanceof LiteralTree || BINDING.matcher(text(tree)).find()) {
      return "";
    }
    StringBuilder closing = new StringBuilder();
    for (boolean value : List.of(true, false)) {
      Kind leftToOperands = value ? Kind.CONDITIONAL_AND : Kind.CONDITIONAL_OR;
      Kind leftToParent = value ? Kind.CONDITIONAL_OR : Kind.CONDITIONAL_AND;
      if (tree.getKind() != leftToOperands && ancestors.element().getKind() != leftToParent) {
        int id = add(text(tree) + " => " + value);
        insert(start(tree), "%schoose(%d, %b, ".formatted(SWITCH, id, value));
        closing.append(')');
      }
    }
    return closing.toString();
  }

  private boolean isCondition(Tree tree) {
    Tree parent = ancestors.element();
    Kind kind = tree.getKind();
    return kind == Kind.EQUAL_TO
        || kind == Kind.NOT_EQUAL_TO
        || kind == Kind.INSTANCE_OF
        || BOUNDARIES.containsKey(kind)
        || CONNECTIVES.contains(kind)
        || CONNECTIVES.contains(parent.getKind())
        || (BRANCHES.contains(parent.getKind()) && tree instanceof ExpressionTree)
        || (parent instanceof ConditionalExpressionTree choice
            && end(tree) <= end(choice.getCondition()));
  }

  private String moveBoundary(Tree tree) {
    Boundary boundary = BOUNDARIES.get(tree.getKind());
    if (boundary == null || !(tree instanceof BinaryTree comparison)) {
      return "";
    }
    int id = add(text(tree) + " => " + boundary.mutated);
    insert(start(tree), "%scompare(%d, %d, ".formatted(SWITCH, id, boundary.tieBreak));
    edits.add(
        new Edit(
            /* start= */ end(comparison.getLeftOperand()),
            /* end= */ start(comparison.getRightOperand()),
            ", "));
    return ") " + boundary.original + " 0";
  }

  private void dropOne(Tree tree) {
    if (tree instanceof BinaryTree sum
        && (tree.getKind() == Kind.PLUS || tree.getKind() == Kind.MINUS)
        && text(sum.getRightOperand()).equals("1")) {
      int id = addReplacement(tree, sum.getLeftOperand());
      replace(sum.getRightOperand(), "%schoose(%d, 0, 1)".formatted(SWITCH, id));
    }
  }

  private void dropLimit(Tree tree) {
    if (tree instanceof MethodInvocationTree call
        && text(call.getMethodSelect()).matches("Math\\.(min|max)")) {
      Tree left = call.getArguments().getFirst();
      int leftId = addReplacement(tree, left);
      int rightId = addReplacement(tree, call.getArguments().getLast());
      replace(call.getMethodSelect(), text(call.getMethodSelect()).replace("Math.", SWITCH));
      insert(start(left), leftId + ", " + rightId + ", ");
    }
  }

  // ---- Names and positions.

  private int addReplacement(Tree tree, Tree part) {
    return add(text(tree) + " => " + text(part));
  }

  /** Adds a mutant of the current method, and returns its ID. */
  private int add(String change) {
    StringBuilder method = new StringBuilder(String.valueOf(unit.getPackageName()));
    for (Tree ancestor : ancestors.reversed()) {
      if (ancestor instanceof ClassTree type) {
        method.append('.').append(type.getSimpleName());
      } else if (ancestor instanceof MethodTree member) {
        method.append('.').append(member.getName().toString().replace("<init>", "new"));
      }
    }
    int count = occurrences.merge(method + ": " + change, 1, Integer::sum);
    int id = mutants.size();

    mutants.add(
        new MechanicalMutant(id, method.toString(), count == 1 ? change : change + " #" + count));
    return id;
  }

  private void insert(int position, String text) {
    edits.add(new Edit(position, position, text));
  }

  private void replace(Tree tree, String text) {
    edits.add(new Edit(start(tree), end(tree), text));
  }

  /** The tree as javac prints it, so that layout and comments do not matter. */
  private static String text(Tree tree) {
    return StringUtils.normalizeSpace(tree.toString());
  }

  private int start(Tree tree) {
    return (int) positions.getStartPosition(unit, tree);
  }

  /** Negative for a tree that the parser has synthesized. */
  private int end(Tree tree) {
    return (int) positions.getEndPosition(unit, tree);
  }
}
