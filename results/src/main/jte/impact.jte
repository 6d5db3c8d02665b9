@param ImpactPlot plot
!{var marks = plot.impact().marks();}
<figure class="impact">
<svg role="img" aria-label="${plot.impact().words()}">
@for(var bar : plot.bars())
    <rect class="${bar.style()}" x="${bar.left()}" y="${bar.top()}" width="${plot.barWidth()}" height="${bar.height()}"/>
@endfor
@for(int i = 0; i < marks.size(); i++)
    !{var left = plot.left(marks.get(i).millis());}
    <line x1="${left}" x2="${left}" y1="${-4 - 13 * (i % 3)}" y2="100%"/>
    <text x="${left}" y="${-5 - 13 * (i % 3)}" dx="3">${i + 1}</text>
@endfor
</svg>
<figcaption>
<small>${ImpactPlot.seconds(plot.fromMillis())}</small>
<small>
@if(plot.isOfRequests())
    Share of the requests sent: <b class="answered">answered</b>, <b class="hung">hung</b>, <b class="failed">failed</b>
@else
    Runs of the tests: <b class="answered">passed</b>, <b class="failed">failed</b>
@endif
</small>
<small>${ImpactPlot.seconds(plot.toMillis())}</small>
</figcaption>
<ol>@for(var mark : marks)<li>${mark.words()} <small>at ${ImpactPlot.seconds(mark.millis())}</small></li>@endfor</ol>
</figure>
