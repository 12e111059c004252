#pragma once

#include "client/clusterstatusfeed.h"

#include <QWidget>

namespace mdash::console {

class Banner;

/// The single outage banner above the page. It reports that the database or the load balancer is down, no node responds, or no node is
/// ready. Otherwise it warns about shadow mode, or about a node with a different version. It also asks the question about plain HTTP.
class ConnectionBanner final : public QWidget
{
    Q_OBJECT

public:
    ConnectionBanner(ClusterClient &client, ClusterStatusFeed &statusFeed, QWidget *parent);

private:
    void follow();
    void showSearch();
    void showBalancerFault();
    [[nodiscard]] bool needsPlainHttpDecision() const;
    void askAboutPlainHttp();
    void showDatabaseFault();

    ClusterClient &m_client;
    ClusterStatusFeed &m_statusFeed;
    Banner *m_banner, *m_plainHttp;
    QTimer m_showDelay; // delays the banner, so that a brief search shows nothing
    QString m_otherVersion; // message, if the node's version differs from the console's
    bool m_wasOnline = false;
    bool m_offersPlainHttp = false; // the button of m_banner allows it, instead of retrying
};

} // namespace mdash::console
