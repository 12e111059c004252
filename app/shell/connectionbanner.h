#pragma once

#include "client/clusternews.h"

#include <QWidget>

namespace mdash::console {

class Banner;

/// Says above the page that no node answers, that the one that does is in trouble, or that it runs another release.
class ConnectionBanner final : public QWidget
{
    Q_OBJECT

public:
    ConnectionBanner(ClusterClient &client, ClusterNews &news, QWidget *parent);

private:
    void follow();

    ClusterClient &m_client;
    Banner *m_banner;
    QTimer m_patience; // a short search is not worth a sentence
    QString m_otherVersion; // a sentence, if the node's release is not this program's
    bool m_wasOnline = false;
};

} // namespace mdash::console
