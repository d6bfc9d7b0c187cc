<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="UTF-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>Class report</title>
<style>
<#include "style.css" parse=false>
.begin { display: grid; grid-template-columns: minmax(280px, 2fr) 5fr; gap: 0 40px; }
.begin > section { min-width: 0; }
ul.help, ol.mistakes { list-style: none; margin: 0; padding: 0; }
ul.help > li { padding: 6px 0; border-top: 1px solid var(--bar-lost); }
ol.mistakes > li { display: grid; grid-template-columns: 150px 1fr; gap: 0 18px; padding: 6px 0; border-top: 1px solid var(--bar-lost); }
.count b { font-size: 20px; font-weight: 650; }
.count .bar { width: 140px; display: block; margin: 3px 0; }
.what { font-size: 15px; font-weight: 650; }
li.minor .what { font-size: 14px; }
li.minor .count b { font-size: 16px; }
.columns { display: flex; flex-wrap: wrap; gap: 0 56px; }
.columns > section { min-width: 0; max-width: 100%; }
.wide { overflow-x: auto; }
td.cell { text-align: right; white-space: nowrap; padding: 3px 8px; font-variant-numeric: tabular-nums; }
td.cell + td:not(.cell) { padding-left: 12px; }
@media (max-width: 900px) {
  .begin { grid-template-columns: minmax(0, 1fr); }
}
@media (max-width: 560px) {
  body { padding: 10px 12px 40px; }
  ol.mistakes > li { grid-template-columns: minmax(0, 1fr); }
  .count .bar, th.rate, td.rate { display: none; }
}
@media print {
  :root { color-scheme: light; }
  body { padding: 0; max-width: none; font-size: 10pt; print-color-adjust: exact; -webkit-print-color-adjust: exact; }
  .begin { display: block; }
  .wide { overflow: visible; }
  li, tr, .numbers { break-inside: avoid; }
  h2 { break-after: avoid; }
  a { color: inherit; text-decoration: none; }
  details::details-content { content-visibility: visible; block-size: auto; }
}
<#-- The lower the score, the stronger the red. -->
<#list 0..9 as tenths>
.part-${tenths} { background: color-mix(in srgb, var(--wrong) ${(10 - tenths) * 4 + 6}%, transparent); }
</#list>
</style>
</head>
<body>
<#assign results = it.all().results, submissions = results?size + it.all().missing?size, graded = it.graded()>
<h1>Class report<#if it.plan()?has_content>: <bdi>${plain.line(it.plan(), 200)}</bdi></#if></h1>
<div class="numbers">
<span><b>${submissions}</b> submissions</span>
<span><b>${graded?size}</b> graded</span>
<span><b>${graded?filter(result -> result.points.asDouble gte result.of)?size}</b> with full credit</span>
<span><b>${submissions - graded?size}</b> not graded</span>
<span>median <b>${it.median()?string("0.#")}</b> of ${(results?map(result -> result.of)?max!0)?string("0.#")} points</span>
</div>

<#macro link to><#if to.page?has_content><a href="${to.page}"><bdi>${to.name}</bdi></a><#else><bdi>${to.name}</bdi></#if></#macro>
<#macro links some><#list some as result><@link it.link(result)/><#sep>, </#list></#macro>
<div class="begin">
<section>
<h2 id="help">Who needs help</h2>
<#assign help = it.help()>
<#if help?size == 0><p>Nobody: every submission was graded and earned at least half of the points.</p></#if>
<ul class="help">
<#list help as each>
<li><@link each.link/> <span class="wrong">${each.status}</span><#list each.why as why><div><bdi>${why}</bdi></div></#list></li>
</#list>
</ul>
</section>

<section>
<h2 id="mistakes">What the class got wrong</h2>
<#assign unwritten = it.unwritten(), mistakes = it.mistakes(), shown = 10, ran = results?filter(result -> result.tests?size gt 0)?size>
<#if unwritten?size gt 0>
<p id="unwritten">Not implemented yet: <#list unwritten as parts, same>${parts} (<@links same/>)<#sep>, </#list></p>
</#if>
<#if mistakes?size == 0><p>No runs failed<#if unwritten?size gt 0> for any other reason</#if>.</p></#if>
<ol class="mistakes">
<#list mistakes[0..*shown] as mistake>
<#assign example = mistake.exampleForTeacher, students = mistake.submissions>
<li<#if mistake?index gte 3> class="minor"</#if>>
<div class="count"><b>${students?size}</b> of ${ran} submissions
<span class="bar"><i style="width:${(100 * students?size / ran)?round}%"></i></span></div>
<div>
<div class="what">${mistake?counter}. <bdi>${words.cause(example.failure, 300)}</bdi></div>
<#if plain.line(example.failure.firstWrong, 300)?has_content><div>resulting failure: <bdi>${plain.line(example.failure.reason, 300)}</bdi></div><#else><div class="faint">${words.kind(example.failure.kind)}; no earlier violation was detected</div></#if>
<div>in <bdi>${mistake.tests?join(", ")}</bdi>, ${mistake.runs} run<#if mistake.runs != 1>s</#if></div>
<div class="faint">replay: <code>${it.replay(example)}</code></div>
<#if students?size lte 12>
<div>submissions: <@links students/></div>
<#else>
<details><summary>${students?size} submissions</summary><@links students/></details>
</#if>
</div>
</li>
</#list>
</ol>
<#if mistakes?size gt shown><p class="faint">and ${mistakes?size - shown} more; see the students' feedback pages and tests.csv</p></#if>
</section>
</div>

<h2 id="submissions">Points by part</h2>
<div class="wide">
<#assign parts = it.all().parts>
<#macro cell part><td class="cell<#if it.tenths(part) lt 10> part-${it.tenths(part)}</#if>">${plain.number(part.points, 1)}</td></#macro>
<#macro cells result><#list parts as name><#list result.parts?filter(part -> part.name == name && result.tests?size gt 0) as part><@cell part/><#break><#else><td class="cell"></td></#list></#list></#macro>
<table>
<tr><th>submission</th><th class="number">points</th><#list parts as part><th class="number"><bdi>${plain.line(part, 40)}</bdi></th></#list><th>status</th></tr>
<#list it.ranked() as result>
<#assign status = result.isOfEarlierPlan()?then("graded with an earlier plan", words.inWords(result.status))>
<tr><td><@link it.link(result)/></td><td class="number"><#if result.points.present>${plain.number(result.points.asDouble, 1)}<#else>no grade</#if></td><@cells result/><td<#if status != "graded"> class="wrong"</#if>>${status}</td></tr>
</#list>
</table>
</div>

<div class="columns">
<section>
<h2 id="tests">Pass rate by test</h2>
<div class="wide">
<table>
<tr><th>test</th><th>part</th><th class="rate">runs passed</th><th></th><th class="number">passed all seeds</th><th class="number">passed none</th></tr>
<#list it.tests() as same>
<tr><td><bdi>${plain.line(same[0].name, 80)}</bdi></td><td><bdi>${plain.line(same[0].part, 40)}</bdi></td><td class="rate"><span class="bar"><i style="width:${it.percent(same)?string("0.#")}%"></i></span></td><td class="number">${it.percent(same)?string("0.0")}%</td><td class="number">${same?filter(test -> test.hasPassed)?size} of ${same?size}</td><td class="number">${same?filter(test -> test.passed == 0)?size}</td></tr>
</#list>
</table>
</div>
</section>
<section>
<h2 id="kinds">Failures by kind</h2>
<table>
<tr><th>how the run failed</th><th class="number">submissions</th><th class="number">runs</th></tr>
<#list it.kinds() as kind>
<tr><td><bdi>${words.kind(kind.occurrences[0].failure.kind)}</bdi></td><td class="number">${kind.submissions?size}</td><td class="number">${kind.runs}</td></tr>
</#list>
</table>
<h2 id="cost">Cost</h2>
<#assign costs = it.costs()>
<p>${costs.runs} runs, ${costs.cpuHours?string("0.00")} CPU hours; ${costs.minutesEach?string("0.0")} CPU minutes per submission.</p>
<#if costs.most?has_content><p class="faint">Most expensive: <bdi>${plain.line(costs.most, 60)}</bdi>, ${costs.mostMinutes?string("0.0")} CPU minutes.</p></#if>
</section>
</div>

<#if results?size gt 0><p class="faint" id="version">Kit version: <bdi>${plain.line(it.kitVersions(), 200)}</bdi></p></#if>
</body>
</html>
