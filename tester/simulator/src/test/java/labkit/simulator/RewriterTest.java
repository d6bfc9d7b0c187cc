package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.Field;
import java.security.ProtectionDomain;
import labkit.simulator.rewriting.ClassRewriter;
import labkit.simulator.rewriting.RewritingGoal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the samples cannot show of the rewriting. */
@Tag("simulated")
class RewriterTest {

  private static final ClassDesc CLASS = ClassDesc.of("simulated.Generated");

  @Test
  void tellsOfAMethodThatBecomesTooLarge() {
    assertThatThrownBy(() -> rewrite(12_000))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("simulated.Generated")
        .hasMessageContaining("large");
  }

  @Test
  void rewritesAMethodThatIsLarge() {
    assertThat(rewrite(5_000)).isNotEmpty();
  }

  /** Compilers before Java 5 also set ACC_SUPER on interfaces, and could omit ACC_ABSTRACT. */
  @ParameterizedTest
  @CsvSource({"45, 0x221", "48, 0x601", "49, 0x601", "50, 0x601", "51, 0x601", "45, 0x21"})
  void anOldClassFileWithAStaticInitializerStillLoads(int version, int flags) throws Exception {
    byte[] old =
        ClassFile.of()
            .build(
                CLASS,
                type ->
                    type.withVersion(version, 0)
                        .withFlags(flags)
                        .withField(
                            "NAME",
                            ConstantDescs.CD_String,
                            ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC | ClassFile.ACC_FINAL)
                        .withMethodBody(
                            ConstantDescs.CLASS_INIT_NAME,
                            ConstantDescs.MTD_void,
                            ClassFile.ACC_STATIC,
                            code ->
                                code.ldc("old")
                                    .putstatic(CLASS, "NAME", ConstantDescs.CD_String)
                                    .return_()));
    byte[] bytes = ClassRewriter.rewrite(old, getClass().getClassLoader(), RewritingGoal.NOTHING);
    Class<?> loaded =
        new ClassLoader(getClass().getClassLoader()) {
          Class<?> define() {
            return defineClass(null, bytes, 0, bytes.length, new ProtectionDomain(null, null));
          }
        }.define();

    // This verifies the class. Initializing it would add it to every later simulation of this JVM.
    assertThat(loaded.getFields()).extracting(Field::getName).containsExactly("NAME");
  }

  /** A method that enters and leaves a monitor so many times: 4 bytes, and 11 once rewritten. */
  private static byte[] rewrite(int times) {
    byte[] bytes =
        ClassFile.of()
            .build(
                CLASS,
                type ->
                    type.withMethodBody(
                        "run",
                        ConstantDescs.MTD_void,
                        ClassFile.ACC_PUBLIC,
                        code -> enter(code, times)));
    return ClassRewriter.rewrite(bytes, RewriterTest.class.getClassLoader(), RewritingGoal.NOTHING);
  }

  private static void enter(CodeBuilder code, int times) {
    for (int i = 0; i < times; i++) {
      code.aload(0);
      code.monitorenter();
      code.aload(0);
      code.monitorexit();
    }
    code.return_();
  }
}
