package architecture;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.resolvers.SelectedClassResolverFromClasspath;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;
import java.nio.file.Path;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.apiguardian.api.API;
import org.apiguardian.api.API.Status;

/** Reads the tester's {@link API} annotations, and finds where a lab's tests go beyond them. */
public final class ApiStatus {

  /** The statuses that later releases must honor. */
  public static final Set<Status> PROMISED = Set.of(Status.STABLE, Status.MAINTAINED);

  private ApiStatus() {}

  /** A type or member has its own status, or else its enclosing type's, or else is internal. */
  public static Status of(AnnotatedElement element) {
    API api = element.getAnnotation(API.class);
    if (api != null) {
      return api.status();
    }
    Class<?> enclosing =
        element instanceof Member member
            ? member.getDeclaringClass()
            : ((Class<?>) element).getEnclosingClass();
    return enclosing == null ? Status.INTERNAL : of(enclosing);
  }

  /** The tester's internal types and members that the classes in a folder use. */
  public static SortedSet<String> internalsUsedBy(Path classes) {
    return usesBeyond(PROMISED, importer -> importer.importPath(classes));
  }

  /** The tester's types and members that some classes use, except those with an allowed status. */
  public static SortedSet<String> usesBeyond(
      Set<Status> allowed, Function<ClassFileImporter, JavaClasses> selection) {
    JavaClasses users = importWithTester(selection);
    if (users.isEmpty()) {
      throw new IllegalArgumentException("there are no classes to check");
    }
    SortedSet<String> found = new TreeSet<>();
    for (JavaClass user : users) {
      for (JavaAccess<?> access : user.getAccessesFromSelf()) {
        access
            .getTarget()
            .resolveMember()
            .filter(member -> isTester(member.getOwner(), users))
            .filter(member -> !allowed.contains(of((AnnotatedElement) member.reflect())))
            .ifPresent(member -> found.add(member.getFullName()));
      }
      user.getDirectDependenciesFromSelf().stream()
          // An access counts by its member, which may be promised although its type is not.
          .filter(dependency -> dependency.convertTo(JavaAccess.class).isEmpty())
          .map(dependency -> dependency.getTargetClass().getBaseComponentType())
          .filter(type -> isTester(type, users) && !allowed.contains(of(type.reflect())))
          .forEach(type -> found.add(type.getName()));
    }
    return found;
  }

  private static boolean isTester(JavaClass type, JavaClasses users) {
    return type.getName().startsWith("labkit.") && !users.contain(type.getName());
  }

  /** Also reads the tester's classes, to find out which one declares an inherited member. */
  private static JavaClasses importWithTester(Function<ClassFileImporter, JavaClasses> selection) {
    return ArchConfiguration.withThreadLocalScope(configuration -> {
      configuration.setClassResolver(SelectedClassResolverFromClasspath.class);
      configuration.setClassResolverArguments("labkit");
      return selection.apply(new ClassFileImporter());
    });
  }
}
