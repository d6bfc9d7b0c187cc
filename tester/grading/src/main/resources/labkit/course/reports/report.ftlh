<#import "page.ftlh" as page>
<#assign summary = view.summary()>

<#-- For each Triage.Concern: the badge's CSS class, the heading, and what to do. -->
<#assign concerns = {
  "NEEDS_REVIEW": ["failed", "Needs review", "Read the reason, then correct the cause or set a grade with build/grade decide."],
  "NO_RESULT": ["failed", "No result", "Correct the cause, and run the grader again."],
  "INCOMPLETE": ["failed", "Incomplete", "Run the grader again to resume; on Slurm, use submit.sh --missing."],
  "NEEDS_POINTS": ["failed", "Needs points from you", "Enter them with build/grade points."],
  "EARLIER_PLAN": ["failed", "Graded with an earlier plan", "Run the grader again to update the grade."],
  "EARLIER_UPLOAD": ["warning", "Graded on an earlier upload", "These points count. Check whether the last attempt was meant to replace the code."],
  "BACKDATED_COMMIT": ["warning", "Pushed late with an earlier date", "That commit does not count. The feedback page names it."],
  "REFUSED": ["warning", "Refused", "No points, unless the plan allows an exception."],
  "NOT_COMPILED": ["warning", "Does not compile", "No points. A file may be missing."],
  "BELOW_HALF": ["warning", "Below half of the points", "May need help."]
}>

<#macro link to><#if to.href?has_content><a href="${to.href}"><bdi>${to.name}</bdi></a><#else><bdi>${to.name}</bdi></#if></#macro>
<#macro links all><#list all as each><@link each/><#sep>, </#list></#macro>
<#macro bar part whole><span class="bar"><i style="width:${(100 * part / whole)?round}%"></i></span></#macro>

<#-- Links to submissions, folded unless there are only a few. The body is their label. -->
<#macro foldedLinks all>
<#if all?size lte 5>
<p><#nested><@links all/></p>
<#else>
<details><summary><#nested>${all?size} submissions</summary><p><@links all/></p></details>
</#if>
</#macro>

<#-- Shows the first few items and folds the rest. The body renders a slice and gets its offset. -->
<#macro firstFew items visible noun>
<#nested items[0..*visible], 0>
<#if items?size gt visible>
<details class="more"><summary>${page.count(items?size - visible, "more " + noun)}</summary>
<#nested items[visible..], visible>
</details>
</#if>
</#macro>

<@page.frame title="Class report" class="report">
<header>
<h1>Class report <#if view.plan()?has_content><bdi class="faint">${view.plan()}</bdi></#if></h1>
<nav aria-label="Sections"><a href="#tests">Tests</a> <a href="#submissions">Scores</a> <a href="#cost">Cost</a></nav>
</header>
<#if view.otherVersion()?has_content>
<p class="faint">${view.otherVersion()}</p>
</#if>
<ul class="card summary">
<li><b>${summary.submissions}</b> submission<#if summary.submissions != 1>s</#if></li>
<li><b>${summary.graded}</b> graded</li>
<li><b>${summary.fullCredit}</b> with full credit</li>
<li><b>${summary.submissions - summary.graded}</b> not graded</li>
<#if summary.graded gt 0><li>median <b>${summary.median?string("0.#")}</b> of ${summary.maxPoints} points</li></#if>
</ul>

<div class="columns narrow-wide">
<section id="attention">
<h2>Needs your attention</h2>
<div class="card">
<#list view.planProblems()>
<div class="concern" id="plan">
<h3><span class="badge failed">Points that may be out of reach</span></h3>
<#items as problem><p><bdi>${problem?cap_first}.</bdi></p>
</#items>
</div>
</#list>
<#list view.triage() as group>
<#assign concern = concerns[group.concern.name()]>
<div class="concern">
<h3><span class="badge ${concern[0]}">${concern[1]}: ${group.entries?size}</span></h3>
<p class="faint">${concern[2]}</p>
<@firstFew group.entries 3 "submission"; entries>
<ul>
<#list entries as entry>
<li><@link entry.link/><#if entry.score?has_content> <b>${entry.score}</b></#if><#list entry.reasons as reason> <div class="reason"><bdi>${reason}</bdi></div></#list></li>
</#list>
</ul>
</@firstFew>
</div>
<#else>
<#if !view.auditGaps()?has_content && !view.waiverNotes()?has_content && !view.planProblems()?has_content>
<p><#if summary.submissions == 0>There are no submissions.<#elseif view.copies()?has_content>Every submission was graded, but see <a href="#copies">identical code</a>.<#else>Nothing: every submission was graded and earned at least half of the points<#if view.decisions()?has_content>, apart from your decisions</#if>.</#if></p>
</#if>
</#list>
<#list view.waiverNotes()>
<div class="concern" id="waivers">
<h3><span class="badge warning">Waivers that match nobody</span></h3>
<#items as note><p><bdi>${note?cap_first}</bdi></p>
</#items>
</div>
</#list>
<#list view.auditGaps()>
<div class="concern" id="unaudited">
<h3><span class="badge warning">Points without a full audit</span></h3>
<p class="faint">These points count. Check the notes about static fields in submissions.csv.</p>
<#items as gap>
<p><bdi>${gap.description?cap_first}.</bdi></p>
<@foldedLinks gap.results?map(result -> view.link(result))/>
</#items>
</div>
</#list>
</div>
</section>

<section id="bugs">
<h2>Most common bugs</h2>
<#assign bugs = view.bugs(), unimplemented = view.unimplemented(), maxBugs = 50>
<div class="card">
<#if bugs?has_content>
<@firstFew bugs[0..*maxBugs] 5 "bug"; slice, offset>
<#list slice as bug>
<article class="common-bug">
<div><b class="big">${bug.submissions?size}</b> of ${summary.tested} <@bar bug.submissions?size summary.tested/> <span class="faint">submissions</span></div>
<div>
<h3>${offset + bug?counter}. <bdi>${bug.violation?has_content?then(bug.violation, bug.reason)}</bdi></h3>
<p class="faint"><#if bug.violation?has_content>Resulting failure: <bdi>${bug.reason}</bdi><#else>${bug.kind?cap_first}; no earlier violation was detected.</#if></p>
<@page.seenIn bug/>
<pre class="command">${bug.replay}</pre>
<@foldedLinks bug.submissions/>
</div>
</article>
</#list>
</@firstFew>
<#if bugs?size gt maxBugs><p class="faint">For the other ${bugs?size - maxBugs}, see the students' feedback pages and tests.csv.</p></#if>
<#elseif summary.tested == 0>
<p>No submission has test results yet.</p>
<#else>
<p>No runs <#if summary.graded lt summary.submissions>have failed so far<#else>failed</#if><#if unimplemented?has_content>, except for parts that are not implemented</#if>.</p>
</#if>
</div>

<#list unimplemented>
<h2>Not implemented yet</h2>
<div class="card" id="unimplemented">
<#items as parts, submissions>
<@foldedLinks submissions><b>${parts}</b>: </@foldedLinks>
</#items>
</div>
</#list>
</section>
</div>

<#if view.copies()?has_content>
<section id="copies">
<h2>Identical code</h2>
<div class="card">
<p class="faint">These packages are the same apart from comments and layout, which is expected within a group. No grade was changed.</p>
<@firstFew view.copies() 5 "case"; slice>
<#list slice as each>
<@foldedLinks view.links(each.ids)><b>${each.packages?join(", ")}</b>, same as <#if each.kitSolution?has_content>the kit's solution in <code>${each.kitSolution}</code><#else>each other</#if>: </@foldedLinks>
</#list>
</@firstFew>
</div>
</section>
</#if>

<#assign tests = view.tests()>
<#assign failing = tests?filter(test -> test.failing gt 0), passing = tests?filter(test -> test.failing == 0)>
<section id="tests">
<h2>Tests, most failed first</h2>
<div class="card">
<#if failing?has_content>
<@firstFew failing 12 "failing test"; slice, offset>
<@page.table (offset == 0)?then("Failing tests", "More failing tests")>
<thead><tr><th class="test">Test</th><th>Part</th><th class="number">Submissions that failed</th><th class="number">Failed every run</th><th class="number">Runs passed</th></tr></thead>
<#list slice as test>
<#-- The rate is capped, so that a failing test never shows 100%. -->
<tr><td><bdi>${test.name}</bdi></td><td><bdi>${test.part}</bdi></td><td class="number">${test.failing} of ${test.submissions} <@bar test.failing test.submissions/></td><td class="number">${test.neverPassing}</td><td class="number">${[test.passPercent, 99.9]?min?string("0.0")}%</td></tr>
</#list>
</@page.table>
</@firstFew>
<#else>
<p>No test failed.</p>
</#if>
<#list passing>
<details class="more" id="passed"><summary>${page.count(passing?size, "test")} that no submission failed</summary>
<ul class="names">
<#items as test><li><bdi>${test.name}</bdi></li>
</#items>
</ul>
</details>
</#list>
</div>
</section>

<#if view.decisions()?has_content>
<section id="decisions">
<h2>Your decisions</h2>
<div class="card">
<@firstFew view.decisions() 5 "decision"; slice>
<#list slice as result><p><@link view.link(result)/> <b>${result.score()}</b>: <bdi>${result.decision}</bdi></p>
</#list>
</@firstFew>
</div>
</section>
</#if>

<section id="submissions">
<h2>Scores, lowest first</h2>
<div class="card">
<@page.table "Scores by part">
<thead><tr><th>Submission</th><th class="number">Total <small>of ${summary.maxPoints}</small></th><#list view.parts() as name, maxPoints><th class="number"><bdi>${name}</bdi> <small>of ${maxPoints}</small></th></#list></tr></thead>
<#list view.scores() as row>
<tr><th scope="row" class="text"><@link row.link/><#if row.status?has_content> <span class="badge warning">${row.status}</span></#if></th><td class="number"><#if row.points?has_content><b>${row.points}</b><#else>no grade</#if></td><#list row.cells as cell><#if cell.lostFraction gt 0><td class="number lost" style="--lost:${cell.lostFraction}"><#else><td class="number"></#if>${cell.points}</td></#list></tr>
</#list>
</@page.table>
</div>
</section>

<div class="columns">
<#list view.failureKinds()>
<section id="kinds">
<h2>Failures by kind</h2>
<div class="card">
<table>
<thead><tr><th>How the run failed</th><th class="number">Submissions</th><th class="number">Runs</th></tr></thead>
<#items as kind>
<tr><td class="text"><bdi>${kind.description?cap_first}</bdi></td><td class="number">${kind.submissions}</td><td class="number">${kind.runs?string("#,##0")}</td></tr>
</#items>
</table>
</div>
</section>
</#list>
<section id="cost">
<h2>Cost</h2>
<#assign cost = view.cost()>
<div class="card">
<#if cost.slowest??>
<p>${page.count(cost.runs, "simulated run")} took ${cost.total} of CPU time, or ${cost.mean} for each submission that was run.</p>
<p>The most expensive was <@link cost.slowest/>, at ${cost.longest}.</p>
<#else>
<p>No tests have been run.</p>
</#if>
<p class="faint">Grading as a whole can take twice that, or more with few seeds: these figures leave out compiling, the audit and the search for replay commands.</p>
</div>
</section>
</div>

<#if view.kitVersions()?has_content><footer class="faint" id="version">Kit version: <bdi>${view.kitVersions()}</bdi></footer></#if>
</@page.frame>
