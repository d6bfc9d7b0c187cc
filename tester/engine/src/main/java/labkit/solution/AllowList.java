package labkit.solution;

import java.io.IOException;
import java.lang.constant.MethodTypeDesc;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.ProjectLayout;
import labkit.TextFile;
import labkit.UsageException;

/** The classes and members that a solution may use, read from {@code build/allowed}. */
public final class AllowList {

  /** Keyed by binary class name, such as {@code java.util.Map$Entry}. */
  final Map<String, Members> classes = new HashMap<>();

  /** Packages whose classes need no entry. A leading star matches any top-level package. */
  private final Set<String> packages = new HashSet<>();

  /** A class's allowed members: the named ones if the mode is "only", all others if "except". */
  record Members(String mode, Set<String> names) {}

  private AllowList() {}

  public static AllowList read(ProjectLayout project) throws IOException {
    return parse(TextFile.read(project.buildFile("allowed")).lines().toList());
  }

  static AllowList parse(List<String> lines) {
    AllowList allowList = new AllowList();
    for (String line : lines) {
      String entry = line.replaceFirst("#.*", "").strip();
      if (!entry.isEmpty() && !allowList.tryAddEntry(List.of(entry.split("\\s+")))) {
        throw new UsageException("build/allowed: cannot parse this line: " + entry);
      }
    }
    return allowList;
  }

  /**
   * Adds one line of the file: a package followed by {@code .*}, or a class optionally followed by
   * "only" or "except" and member names. Returns false if the line is malformed.
   */
  private boolean tryAddEntry(List<String> words) {
    String name = words.getFirst();
    if (name.endsWith(".*")) {
      packages.add(name.substring(0, name.length() - 2));
      return words.size() == 1;
    }
    String mode = words.size() > 1 ? words.get(1) : "except";
    Members members = new Members(mode, words.stream().skip(2).collect(Collectors.toSet()));
    Members previous = classes.putIfAbsent(name, members);
    if (previous != null && !previous.equals(members)) {
      throw new UsageException("build/allowed: conflicting entries for " + name);
    }
    return Set.of("only", "except").contains(mode);
  }

  /** Whether a solution may refer to this class at all. */
  boolean allows(String className) {
    String packageName = className.substring(0, Math.max(0, className.lastIndexOf('.')));
    return classes.containsKey(className)
        || packages.contains(packageName)
        || packages.contains(packageName.replaceFirst("^\\w+", "*"));
  }

  /** Whether a solution may use a member that this class declares. */
  boolean allows(String className, MemberReference member) {
    Members members = classes.get(className);
    if (members == null) {
      return allows(className);
    }
    String name = displayName(member.name());
    boolean isListed =
        members.names.contains(name) || members.names.contains(name + parameters(member));
    return isListed == members.mode.equals("only");
  }

  /** A member's name as the list and messages spell it: {@code new} for a constructor. */
  static String displayName(String member) {
    return member.equals("<init>") ? "new" : member;
  }

  /** A method's parameter list, such as {@code (int,String)}; empty for a field. */
  private static String parameters(MemberReference member) {
    return member.isField()
        ? ""
        : MethodTypeDesc.ofDescriptor(member.descriptor())
            .displayDescriptor()
            .replaceFirst("\\).*", ")");
  }
}
