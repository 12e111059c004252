#include "client/servertext.h"

#include "languages/nodesentences.h"

namespace mdash::console {

QString serverText(const QString &english)
{
    return translatedSentence(english);
}

} // namespace mdash::console
