namespace Daytwo.Unit.Tests.Structure;

/// <summary>The order of folders within the agent, which the compiler does not hold.</summary>
public sealed class AgentLayerTests
{
    private const string Machines = "src/Agent/Machines/", Procedures = "src/Agent/Procedures/";

    private static readonly Use[] Uses = [.. new[] { Machines, Procedures }.SelectMany(layer => Code.Product.Uses(layer, "src/Agent/"))];

    [Fact]
    public void No_layer_uses_a_higher_one()
    {
        Assert.NotEmpty(Uses);
        Findings.AssertNone("Move the type down, or its user up", Uses.Where(use => LayerOf(use.DeclaredIn) > LayerOf(use.File)));
    }

    [Fact]
    public void Folders_form_no_cycle()
    {
        Findings.AssertNone("These uses form a cycle of folders", ShortestCycle(Uses));
        Findings.AssertNone("These uses form a cycle of folders", ShortestCycle([.. Code.Product.Uses("src/AgentApi/", "src/AgentApi/")]));
    }

    [Theory]
    [InlineData("class C { int M() => A.Constant; }", true)]
    [InlineData("class C { string M() => nameof(A); }", true)]
    [InlineData("class C { int M() => 1.Twice(); }", true)]
    [InlineData("class C { int M() => 1.Half; }", true)]
    [InlineData("class C { object M() => Generated.Call(x => A.Constant); }", true)]
    [InlineData("using static A; class C { int M() => Constant; }", true)]
    [InlineData("using Alias = A; class C { int M() => Alias.Constant; }", true)]
    [InlineData("class C { int A => 1; int M() => A; }", false)]
    [InlineData("/** <see cref='A'/> */ class C;", false)]
    public void Planted_cycle_is_named_by_its_edges(string third, bool closesCycle)
    {
        const string First =
            """
            static class A
            {
                public const int Constant = 1;
                static B<int> next;
                public static int Twice(this int n) => 2 * n;
                extension(int n) { public int Half => n / 2; }
            }
            """;
        var code = new Code(("a/A.cs", First), ("b/B.cs", "class B<T> : C;"), ("c/C.cs", third), ("d/D.cs", "class D : C;"));
        string[] expected = closesCycle ? ["a/A.cs uses B of b", "b/B.cs uses C of c", "c/C.cs uses A of a"] : [];

        Assert.Equal(expected, ShortestCycle([.. code.Uses("", "")]).Select(use => use.ToString()));
    }

    /// <summary>From the bottom. The rest of the agent is on top of both.</summary>
    private static int LayerOf(string file) =>
        Array.FindIndex([Machines, Procedures, ""], layer => file.StartsWith(layer, StringComparison.Ordinal));

    /// <summary>One wrong use can close hundreds of cycles. The shortest shows it best.</summary>
    private static Use[] ShortestCycle(Use[] uses)
    {
        var byFolder = uses.ToLookup(use => use.From);
        return byFolder.Select(folder => CycleFrom(folder.Key, byFolder)).OfType<Use[]>().MinBy(cycle => cycle.Length) ?? [];
    }

    private static Use[]? CycleFrom(string start, ILookup<string, Use> byFolder)
    {
        var reached = new HashSet<string>();
        var paths = new Queue<(string End, Use[] Steps)>();
        paths.Enqueue((start, []));
        while (paths.TryDequeue(out var path))
        {
            foreach (var use in byFolder[path.End])
            {
                if (use.To == start)
                {
                    return [.. path.Steps, use];
                }

                if (reached.Add(use.To))
                {
                    paths.Enqueue((use.To, [.. path.Steps, use]));
                }
            }
        }

        return null;
    }
}
