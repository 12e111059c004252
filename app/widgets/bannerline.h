#pragma once

#include <QObject>
#include <QPointer>

namespace mdash::console {

class Banner;

/// Decides which of a window's lasting banners are shown: see Banner::shareLine().
class BannerLine final : public QObject
{
    Q_OBJECT

public:
    /// The line of the window of @p banner, which then belongs to it.
    [[nodiscard]] static BannerLine &of(Banner &banner);

    void arrange();
    /// Switches between all banners and the most important one.
    void toggle();

private:
    using QObject::QObject;
    [[nodiscard]] QList<Banner *> byImportance();

    QList<QPointer<Banner>> m_banners;
    bool m_showsAll = false;
};

} // namespace mdash::console
