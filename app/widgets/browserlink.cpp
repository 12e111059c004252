#include "widgets/browserlink.h"

#include <QCoreApplication>
#include <QDesktopServices>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

void openInBrowser(const ClusterClient &client, Jobs &jobs, const QString &path)
{
    QUrl address = client.state().node;
    address.setPath(path, QUrl::TolerantMode);
    if (client.organisation() != 0)
        address.setQuery(u"orgId=%1"_s.arg(client.organisation()));
    if (!QDesktopServices::openUrl(address))
        jobs.fail(jobs.start(QCoreApplication::translate("BrowserLink", "Open in browser")),
                  {ErrorCode::Unavailable,
                   QCoreApplication::translate("BrowserLink", "No browser could be started for %1.").arg(address.toString()),
                   {},
                   {}});
}

} // namespace mdash::console
