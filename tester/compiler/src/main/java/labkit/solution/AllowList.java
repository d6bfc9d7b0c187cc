package labkit.solution;

import java.io.IOException;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What a solution may use: the list {@code build/allowed}, which explains its format. */
public final class AllowList {

  private static final Path LIST = Path.of("build", "allowed");

  /** By the name of the class, with dots and $. */
  final Map<String, Members> classes = new HashMap<>();

  private final Set<String> packages = new HashSet<>();

  /** The members of a class: {@code only} these, or all {@code except} these. */
  record Members(String sense, Set<String> names) {}

  private AllowList() {}

  public static AllowList ofKit() throws IOException {
    return parse(Files.readAllLines(LIST));
  }

  static AllowList parse(List<String> lines) {
    AllowList allowList = new AllowList();
    for (String line : lines) {
      String entry = line.replaceFirst("#.*", "").strip();
      if (!entry.isEmpty() && !allowList.add(List.of(entry.split("\\s+")))) {
        throw new IllegalArgumentException("build/allowed: cannot parse this line: " + entry);
      }
    }
    return allowList;
  }

  private boolean add(List<String> words) {
    String name = words.getFirst();
    if (name.endsWith(".*")) {
      packages.add(name.substring(0, name.length() - 2));
      return words.size() == 1;
    }
    String sense = words.size() > 1 ? words.get(1) : "except";
    Members members = new Members(sense, words.stream().skip(2).collect(Collectors.toSet()));
    Members before = classes.putIfAbsent(name, members);
    if (before != null && !before.equals(members)) {
      throw new IllegalArgumentException("build/allowed: conflicting entries for " + name);
    }
    return Set.of("only", "except").contains(sense);
  }

  /** Whether a class may be named at all; by its name with dots. */
  boolean has(String className) {
    String packageName = className.substring(0, Math.max(0, className.lastIndexOf('.')));
    return classes.containsKey(className)
        || packages.contains(packageName)
        || packages.contains(packageName.replaceFirst("^\\w+", "*"));
  }

  /** Whether a member may be used; the class is the one that declares it, with dots. */
  boolean has(String className, MemberReference member) {
    Members members = classes.get(className);
    if (members == null) {
      return has(className);
    }
    String name = written(member.name());
    boolean isNamed =
        members.names.contains(name) || members.names.contains(name + parameters(member));
    return isNamed == members.sense.equals("only");
  }

  /** The name of a member in the list and in messages: {@code new} for a constructor. */
  static String written(String member) {
    return member.equals("<init>") ? "new" : member;
  }

  /** {@code (int,String)}; nothing for a field. */
  private static String parameters(MemberReference member) {
    return member.isField()
        ? ""
        : MethodTypeDesc.ofDescriptor(member.descriptor())
            .displayDescriptor()
            .replaceFirst("\\).*", ")");
  }
}
