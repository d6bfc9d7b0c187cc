package labkit.simulator;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import labkit.Standalone;
import labkit.simulator.hooks.HappensBeforeHooks;
import labkit.simulator.hooks.IdentityHashes;
import labkit.simulator.hooks.RaceDetector;
import labkit.simulator.hooks.ReferenceHooks;
import labkit.simulator.rewriting.ClassRewriter;
import labkit.simulator.rewriting.CodeUnderTest;
import labkit.simulator.rewriting.ConcurrencyRewriter;
import labkit.simulator.rewriting.JdkRewriter;
import labkit.simulator.rewriting.RewritingGoal;
import labkit.simulator.rewriting.RewrittenClasses;
import org.jspecify.annotations.Nullable;

/** The Java agent of simulated runs: rewrites classes when they are loaded. */
public final class Agent {

  /** Why this JVM cannot look for races; found out before any class of a solution is loaded. */
  private static final Optional<String> NO_RACES = findWhyNoRaces();

  private static final RewritingGoal LOOKS_FOR =
      NO_RACES.isPresent()
          ? RewritingGoal.NOTHING
          : Boolean.getBoolean(Simulation.STALE)
              ? RewritingGoal.RACES_AND_OLD_VALUES
              : RewritingGoal.RACES;

  /** Those of the JDK and the kit, if somebody has kept them. */
  private static final Map<String, byte[]> KEPT =
      LOOKS_FOR == RewritingGoal.NOTHING && !Standalone.isOn() ? RewrittenClasses.read() : Map.of();

  private static volatile boolean isPresent;

  private Agent() {}

  /** Called by the JVM before the main class is loaded. */
  public static void premain(@Nullable String arguments, Instrumentation instrumentation)
      throws UnmodifiableClassException {
    warmUp();
    IdentityHashes.load();
    JdkRewriter.load(LOOKS_FOR);
    instrumentation.addTransformer(new Rewriting(), true);
    // Rewrite the JDK's classes that are loaded already.
    Class<?>[] loaded =
        Arrays.stream(instrumentation.getAllLoadedClasses())
            .filter(type -> JdkRewriter.rewrites(type.getName().replace('.', '/')))
            .filter(instrumentation::isModifiableClass)
            .toArray(Class<?>[]::new);
    instrumentation.retransformClasses(loaded);
    isPresent = true;
  }

  /**
   * Loads the classes that the rewriting itself needs. A class cannot be rewritten by code that
   * waits for that class, and while a transformer runs, the JVM does not pass other classes to it.
   */
  private static void warmUp() {
    Stream.of(ConcurrentHashMap.class, SimulatedLocks.class).forEach(Agent::loadNested);
    HappensBeforeHooks.acquire(new Object()); // called by each monitor that is entered
    ReferenceHooks.retainReferent(null); // called by each weak reference that is created
    if (LOOKS_FOR != RewritingGoal.NOTHING) {
      RaceDetector.load(Agent.class.getClassLoader());
    }
    JdkRewriter.rewrite(bytesOf(Thread.class));
    ClassRewriter.rewrite(bytesOf(Agent.class), Agent.class.getClassLoader(), LOOKS_FOR);
    CodeUnderTest.contains("raft/Raft", Agent.class.getProtectionDomain());
  }

  private static void loadNested(Class<?> type) {
    Objects.requireNonNull(type.getDeclaredClasses());
  }

  private static byte[] bytesOf(Class<?> type) {
    try (InputStream in = type.getResourceAsStream(type.getSimpleName() + ".class")) {
      return Objects.requireNonNull(in).readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Must not throw: a simulation needs no races. */
  private static Optional<String> findWhyNoRaces() {
    if (!Boolean.getBoolean(Simulation.RACES)) {
      return Optional.of("this JVM was started without -D" + Simulation.RACES + "=true");
    }
    Optional<String> unknown = RaceDetector.whyNot(Runtime.version().feature());
    if (unknown.isPresent()) {
      return unknown;
    }
    try {
      ConcurrencyRewriter.load();
      RaceDetector.tryOut();
      return Optional.empty();
    } catch (RuntimeException | LinkageError e) {
      return Optional.of("this JVM is not supported: " + e.getMessage());
    }
  }

  static Optional<String> whyNoRaces() {
    return NO_RACES;
  }

  static boolean isPresent() {
    return isPresent;
  }

  private static final class Rewriting implements ClassFileTransformer {

    @Override
    public byte @Nullable [] transform(
        @Nullable ClassLoader loader,
        @Nullable String name,
        @Nullable Class<?> redefined,
        @Nullable ProtectionDomain domain,
        byte[] bytes) {
      if (name == null || name.startsWith("labkit/simulator/")) {
        return null;
      }
      try {
        if (loader == null ? !JdkRewriter.rewrites(name) : !CodeUnderTest.contains(name, domain)) {
          return CodeUnderTest.needsVirtualClock(name, bytes) ? JdkRewriter.rewrite(bytes) : null;
        }
        byte[] kept = loader == null || CodeUnderTest.isInKit(domain) ? KEPT.get(name) : null;
        return kept != null
            ? kept
            : loader == null
                ? JdkRewriter.rewrite(bytes)
                : ClassRewriter.rewrite(bytes, loader, LOOKS_FOR);
      } catch (Throwable failure) { // the JVM would ignore it and run the original class
        System.err.println("simulator: cannot rewrite " + name + ": " + failure);
        Runtime.getRuntime().halt(2);
        throw failure;
      }
    }
  }
}
