<#import "page.ftlh" as page>
<#assign result = view.result, parts = view.parts(), bugs = view.bugs()>

<#macro bugCard bug>
<#local example = bug.exampleForStudent, violation = example.violation.headline, commands = example.commands>
<article class="card bug">
<h3><span class="badge failed"><bdi>${bug.part}</bdi></span> <#if violation?has_content>${example.heading}: <bdi>${violation}</bdi><#else><bdi>${example.kind?cap_first}</bdi></#if></h3>
<#if violation?has_content>
<p class="faint">Later in the same run, <bdi>${example.kind}</bdi>:</p>
</#if>
<pre>${example.message?join("\n")}</pre>
<#if example.suspects?has_content>
<p class="label">Suspect lines in your code:</p>
<pre>${example.suspects?join("\n")}</pre>
</#if>
<#if example.notes?has_content>
<pre>${example.notes?join("\n")}</pre>
</#if>
<@page.seenIn bug/>
<#if commands?has_content>
<p class="label">Reproduce it on your machine:</p>
<#-- After the seeds are revealed, a student can have two commands. -->
<pre class="command">${commands?join("\n")}</pre>
<#if example.replaysAnotherRun>
<p class="faint">${(commands?size gt 1)?then("The first", "This")} command replays a different run that fails in the same way, so its times and values may differ.</p>
</#if>
<#elseif view.areWithheld(bug.tests)>
<p>Your handout does not include ${(bug.tests?size == 1)?then("this test", "these tests")}, so you cannot replay this failure.</p>
<#elseif example.mayBeBadLuck>
<p>This may not be a bug. Shorter election timeouts make it much less likely.</p>
<#else>
<p>No public seed is known to reproduce this failure. To look for one, run ${(bug.tests?size == 1)?then("this test", "these tests")} with <code>SEEDS=1-1000</code>.</p>
</#if>
</article>
</#macro>

<#macro statusCard tone heading>
<section class="card notice ${tone}" id="status">
<h2>${heading}</h2>
<p><#nested></p>
<#if view.statusReasons()?has_content><pre>${view.statusReasons()?join("\n")}</pre></#if>
</section>
</#macro>

<@page.frame title="Feedback for ${view.name()}" class="feedback">
<header>
<h1>Feedback for <bdi>${view.name()}</bdi></h1>
<p class="total"><#if result.score()?has_content><b>${result.score()}</b> points<#else><b>No grade yet</b></#if></p>
</header>

<#switch result.status.name()>
<#on "REFUSED">
<@statusCard "failed" "Your submission breaks the submission policy">It was not run, so the tests give it no points. Run <code>make check-submission</code> to run the same checks yourself.</@statusCard>
<#on "NOT_COMPILED">
<@statusCard "failed" "Your submission does not compile">It was not run, so the tests give it no points. Check that you submitted every file that your solution needs.</@statusCard>
<#on "REVIEW">
<@statusCard "warning" result.lacksOnlyPoints()?then("The course staff have not finished grading", "The course staff must review your submission")><#if result.tests?has_content || result.skipped?has_content>The points below are provisional.<#else>It has not been run.</#if></@statusCard>
<#on "INCOMPLETE">
<@statusCard "warning" "Grading has not finished">You will get a grade once the course staff have finished grading.</@statusCard>
<#default>
<#if result.decision?has_content>
<section class="card notice warning" id="decision">
<h2>The course staff set your grade</h2>
<p><bdi>${result.decision}</bdi></p>
<#if parts?has_content><p class="faint">The points below may not add up to your grade.</p></#if>
</section>
<#else>
<#list view.statusReasons() as reason><p class="card notice warning"><bdi>${reason?cap_first}</bdi></p></#list>
</#if>
</#switch>

<#list parts>
<ul class="tiles" id="parts" aria-label="Score by part">
<#items as part>
<li class="card ${part.tone}"><bdi class="label">${part.name}</bdi> <span><b>${part.points}</b> of ${part.maxPoints}</span> <span class="outcome">${part.outcome}</span></li>
</#items>
</ul>
</#list>
<#list parts?filter(part -> part.surprising && part.explanation?has_content) as part>
<p class="card notice warning"><b><bdi>${part.name}</bdi></b>: <bdi>${part.explanation}</bdi></p>
</#list>

<#if bugs?has_content>
<section id="fix-first">
<h2>What to fix first</h2>
<@bugCard bugs?first/>
</section>
</#if>

<#if bugs?size gt 1>
<section id="other-failures">
<h2>Other failures</h2>
<p class="faint">One bug can cause several kinds of failure, so rerun the tests after each fix.</p>
<#list bugs[1..*3] as bug><@bugCard bug/></#list>
<#if bugs?size gt 4>
<details class="more"><summary>${page.count(bugs?size - 4, "more failure")}</summary>
<#list bugs[4..] as bug><@bugCard bug/></#list>
</details>
</#if>
</section>
</#if>

<#list view.unimplemented()>
<section id="unimplemented">
<h2>Not implemented yet</h2>
<ul class="card bullets">
<#items as sentence><li><bdi>${sentence}</bdi></li>
</#items>
</ul>
</section>
</#list>

<#list view.remarks()>
<section id="remarks">
<h2>Also noticed</h2>
<p class="faint">These cost no points, but each may point to a bug.</p>
<#items as remark>
<article class="card bug">
<p><span class="badge warning">note</span> <bdi>${remark.note.text}</bdi></p>
<@page.seenIn remark/>
<#if view.replayOf(remark)?has_content>
<p class="label">Reproduce it on your machine:</p>
<pre class="command">${view.replayOf(remark)}</pre>
<#elseif view.areWithheld(remark.tests)>
<p>Your handout does not include ${(remark.tests?size == 1)?then("this test", "these tests")}, so you cannot replay this run.</p>
<#else>
<p>No public seed is known to reproduce this. To look for one, run ${(remark.tests?size == 1)?then("this test", "these tests")} with <code>SEEDS=1-1000</code>.</p>
</#if>
</article>
</#items>
</section>
</#list>

<#list view.notes()>
<section id="notes">
<h2>Notes on your submission</h2>
<ul class="card bullets">
<#items as note><li><bdi>${note}</bdi></li>
</#items>
</ul>
</section>
</#list>

<#assign failed = view.failedTests(), passed = result.tests?filter(test -> test.hasPassed()), skips = result.skipped>
<#assign explained = parts?filter(part -> !part.surprising && part.explanation?has_content)>
<#if failed?has_content || passed?has_content || skips?has_content || explained?has_content>
<h2>Details</h2>
</#if>

<#list failed>
<details class="card fold" id="failed"<#if failed?size lte 8> open</#if>><summary>${page.count(failed?size, "failed test")}</summary>
<@page.table "Failed tests">
<thead><tr><th>Test</th><th>Part</th><th class="number">Runs passed</th><th class="number">Test points</th></tr></thead>
<#items as test>
<tr><td><bdi>${test.name}</bdi></td><td><bdi>${test.part}</bdi></td><td class="number">${test.passed} of ${test.seeds}<#if test.notRun gt 0>, ${test.notRun} not run</#if></td><td class="number">${view.scoreOf(test)}</td></tr>
</#items>
</@page.table>
<#if failed?filter(test -> test.notRun gt 0)?has_content>
<p class="faint">The grader stops a test that keeps failing. Its remaining runs count as failures.</p>
</#if>
</details>
</#list>

<#list explained>
<details class="card fold" id="calculation"><summary>How your score was calculated</summary>
<#items as part><p><b><bdi>${part.name}</bdi></b>: <bdi>${part.explanation}</bdi></p>
</#items>
</details>
</#list>

<#list skips>
<details class="card fold" id="skipped"><summary>Runs that did not apply</summary>
<p>In these runs the test could not set up the situation it checks. They count as neither passed nor failed.</p>
<@page.table "Runs that did not apply">
<thead><tr><th>Test</th><th class="number">Runs</th><th>Reason</th></tr></thead>
<#items as skip>
<tr><td><bdi>${skip.test}</bdi></td><td class="number">${skip.count}</td><td class="text"><bdi>${skip.reason}</bdi></td></tr>
</#items>
</@page.table>
</details>
</#list>

<#list passed>
<details class="card fold" id="passed"><summary>${page.count(passed?size, "passed test")}</summary>
<ul class="names">
<#items as test><li><bdi>${test.name}</bdi></li>
</#items>
</ul>
</details>
</#list>

<footer class="faint" id="version">Kit version: <bdi>${view.kitVersion()}</bdi></footer>
</@page.frame>
