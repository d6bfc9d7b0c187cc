package released;

import static labkit.ProjectLayout.CURRENT;

import architecture.ApiStatus;
import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API.Status;

/**
 * Reduces the kit to what it promises: the contracts that build/allowed lists, the RPC types, and
 * whatever the tester marks as stable or maintained.
 */
final class ApiExtractor {

  /**
   * The part of labrpc that is for tests, in the format of build/allowed. Contracts cannot carry
   * {@code @API}, because solutions are compiled without that library.
   */
  private static final String FOR_TESTS =
      "labrpc.Network only reliable isReliable longReordering longDelays duplicating rpcCount"
          + " totalRpcs totalBytes";

  private final ApiJar kit;

  /** Each contract's rule: nothing, or else "only" or "except" followed by member names. */
  private final Map<String, List<String>> contracts = new HashMap<>();

  ApiExtractor(ApiJar kit) throws IOException {
    this.kit = kit;
    Files.readAllLines(CURRENT.buildFile("allowed")).forEach(this::addContract);
    addContract(FOR_TESTS);
    kit.classes().keySet().stream()
        .filter(name -> name.matches("\\w+\\.rpc\\.[\\w$]+"))
        .forEach(this::addContract);
  }

  private void addContract(String line) {
    List<String> words = List.of(line.split("\\s+", -1));
    contracts.put(words.getFirst(), words.subList(1, words.size()));
  }

  ApiJar extract() {
    SortedMap<String, ClassModel> api = new TreeMap<>();
    kit.classes()
        .forEach((name, type) -> {
          if (isVisible(type.flags())
              && (isPromised(name)
                  || type.methods().stream().anyMatch(method -> isKept(name, method)))) {
            api.put(name, ApiJar.transform(type, keepDeclarations(name)));
          }
        });
    return new ApiJar(api);
  }

  private ClassTransform keepDeclarations(String type) {
    return ClassTransform.dropping(element -> !isKept(type, element))
        .andThen(
            ClassTransform.transformingMethods(
                MethodTransform.dropping(CodeModel.class::isInstance)));
  }

  private boolean isKept(String type, ClassElement element) {
    return switch (element) {
      // Whoever implements a type depends on all of its abstract methods.
      case MethodModel method when method.flags().has(AccessFlag.ABSTRACT) && isPromised(type) ->
          true;
      case MethodModel method ->
          isVisible(method.flags()) && isPromised(type, method.methodName().stringValue(), method);
      case FieldModel field ->
          isVisible(field.flags()) && isPromised(type, field.fieldName().stringValue(), field);
      default -> true;
    };
  }

  private static boolean isVisible(AccessFlags flags) {
    return flags.has(AccessFlag.PUBLIC) || flags.has(AccessFlag.PROTECTED);
  }

  private boolean isPromised(String type, String name, AttributedElement member) {
    List<String> rule = contracts.get(type);
    if (rule != null) {
      return rule.isEmpty() || rule.contains(name) == rule.getFirst().equals("only");
    }
    return status(member).map(ApiStatus.PROMISED::contains).orElseGet(() -> isPromised(type));
  }

  private boolean isPromised(String type) {
    return contracts.containsKey(type) || isMarkedAsPromised(type);
  }

  private boolean isMarkedAsPromised(String type) {
    int nested = type.lastIndexOf('$');
    return Optional.ofNullable(kit.classes().get(type))
        .flatMap(ApiExtractor::status)
        .map(ApiStatus.PROMISED::contains)
        .orElseGet(() -> nested > 0 && isMarkedAsPromised(type.substring(0, nested)));
  }

  /** The status in a declaration's own {@code @API} annotation. */
  static Optional<Status> status(AttributedElement declaration) {
    return declaration.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
        .flatMap(attribute -> attribute.annotations().stream())
        .filter(annotation -> annotation.className().equalsString("Lorg/apiguardian/api/API;"))
        .flatMap(annotation -> annotation.elements().stream())
        .filter(element -> element.name().equalsString("status"))
        .map(element -> ((AnnotationValue.OfEnum) element.value()).constantName().stringValue())
        .map(Status::valueOf)
        .findFirst();
  }
}
