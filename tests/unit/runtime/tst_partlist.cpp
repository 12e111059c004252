#include "platform/feature/partlist.h"

#include <QStringList>
#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

struct Base
{
    QStringList log;
};

struct Cellar // of the list below
{
    explicit Cellar(Base &) {}
    int depth = 3;
};

struct Floor
{
    explicit Floor(Base &base) : log(base.log) { log += u"floor made"_s; }
    ~Floor() { log += u"floor ended"_s; }
    void paint() { log += u"floor painted"_s; }
    static QString material() { return u"wood"_s; }

    QStringList &log;
};

struct Chair
{
    using Needs = Uses<Floor, Cellar>;
    Chair(Base &base, Needs needs) : floor(needs.get<Floor>()), height(needs.get<Cellar>().depth + 1), log(base.log)
    {
        log += u"chair made"_s;
    }
    ~Chair() { log += u"chair ended"_s; }

    Floor &floor;
    int height;
    QStringList &log;
};

using Below = PartList<Base, const NoParts, Cellar>;
using House = PartList<Base, Below, Floor, Chair>;

template<class Part>
concept IsPainted = requires(Part &part) { part.paint(); };
template<class Part>
concept HasMaterial = requires { Part::material(); };

} // namespace

class tst_partlist : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parts_areMadeInOrderAndEndedInTheReverseOne()
    {
        Base base;
        {
            Below below(base, noParts);
            House house(base, below);
            QCOMPARE(base.log, QStringList({u"floor made"_s, u"chair made"_s}));
        }
        QCOMPARE(base.log.mid(2), QStringList({u"chair ended"_s, u"floor ended"_s}));
    }

    void needs_areFoundInTheListAndInTheOneBelow()
    {
        Base base;
        Below below(base, noParts);
        House house(base, below);
        QCOMPARE(&house.get<Chair>().floor, &house.get<Floor>());
        QCOMPARE(house.get<Chair>().height, 4);
    }

    void each_asksOnlyWhoOffersIt()
    {
        Base base;
        Below below(base, noParts);
        House house(base, below);
        base.log.clear();
        house.each([](IsPainted auto &part) { part.paint(); });
        house.eachBackwards([](IsPainted auto &part) { part.paint(); });
        QCOMPARE(base.log, QStringList({u"floor painted"_s, u"floor painted"_s}));

        QStringList materials;
        House::eachType([&]<HasMaterial Part>(std::type_identity<Part>) { materials += Part::material(); });
        QCOMPARE(materials, QStringList(u"wood"_s));
    }
};

QTEST_APPLESS_MAIN(tst_partlist)
#include "tst_partlist.moc"
