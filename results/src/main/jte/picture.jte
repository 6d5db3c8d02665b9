@import dev.ordeal.report.page.CounterexamplePicture
@param CounterexamplePicture picture
<svg xmlns="http://www.w3.org/2000/svg" width="${picture.width()}" height="${picture.height()}" viewBox="0 0 ${picture.width()} ${picture.height()}" role="img">
<title>${String.join(" ", picture.headline())}</title>
<style>$unsafe{picture.styles()}</style>
<rect class="background" width="100%" height="100%" rx="8"/>
@for(int i = 0; i < picture.headline().size(); i++)
    <text class="headline" x="${CounterexamplePicture.MARGIN}" y="${CounterexamplePicture.MARGIN + (i + 0.7) * CounterexamplePicture.LINE_HEIGHT}">${picture.headline().get(i)}</text>
@endfor
<svg class="names" x="${CounterexamplePicture.MARGIN}" y="${picture.top()}" width="${CounterexamplePicture.NAMES_WIDTH}" height="${picture.diagram().height()}">
@template.diagramnames(diagram = picture.diagram())
</svg>
<svg class="lanes" x="${CounterexamplePicture.MARGIN + CounterexamplePicture.NAMES_WIDTH}" y="${picture.top()}" width="${picture.diagram().width()}" height="${picture.diagram().height()}">
@template.diagramlanes(diagram = picture.diagram())
</svg>
@for(int i = 0; i < picture.story().size(); i++)
    <text class="step" xml:space="preserve" x="${CounterexamplePicture.MARGIN}" y="${picture.top() + picture.diagram().height() + (i + 0.7) * CounterexamplePicture.LINE_HEIGHT}">${picture.story().get(i)}</text>
@endfor
</svg>
