package labkit.viewer;

import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.function.IOFunction;

/**
 * Links the page's ES modules into one inline script, so that a saved timeline loads nothing and
 * building the kit needs no Node.js.
 *
 * <p>The modules go into one function, in the order in which a browser would evaluate them. That is
 * equivalent to loading them as long as they use only named imports without {@code as}, and no two
 * declare the same top-level name. Anything else is an error here.
 */
final class PageScript {

  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import \\{(?![^}]*\\bas\\b)[^}]*} from '(\\.[\\w./-]+\\.js)';\n");
  private static final Pattern DECLARATION =
      Pattern.compile("(?m)^(?:export )?((?:const|let|class|(?:async )?function\\*?) ([\\w$]+))");
  private static final Pattern MODULE_SYNTAX = Pattern.compile("(?m)^(import|export)\\b.*");

  private final IOFunction<String, String> loader;
  private final Set<String> visited = new HashSet<>();
  private final Map<String, String> modulesByName = new HashMap<>();
  private final StringBuilder script = new StringBuilder("(() => {\n'use strict';\n\n");

  private PageScript(IOFunction<String, String> loader) {
    this.loader = loader;
  }

  /** The loader returns a module's source. */
  static String link(String mainModule, IOFunction<String, String> loader) throws IOException {
    PageScript linker = new PageScript(loader);
    linker.add(mainModule);
    return linker.script.append("})();\n").toString();
  }

  private void add(String module) throws IOException {
    if (!visited.add(module)) {
      return;
    }
    String source = loader.apply(module);
    for (MatchResult imported : IMPORT.matcher(source).results().toList()) {
      add(URI.create(module).resolve(imported.group(1)).getPath());
    }
    for (MatchResult declared : DECLARATION.matcher(source).results().toList()) {
      String other = modulesByName.put(declared.group(2), module);
      if (other != null) {
        throw new IOException(
            "%s and %s both declare %s; rename one".formatted(other, module, declared.group(2)));
      }
    }
    String body = DECLARATION.matcher(IMPORT.matcher(source).replaceAll("")).replaceAll("$1");
    Matcher unsupported = MODULE_SYNTAX.matcher(body);
    if (unsupported.find()) {
      throw new IOException("%s: cannot link \"%s\"".formatted(module, unsupported.group()));
    }
    script.append("// ---------- ").append(module).append('\n').append(body).append('\n');
  }
}
